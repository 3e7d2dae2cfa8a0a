package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// operators are those that gremlins applies by default: arithmetic, the boundary and the negation of a comparison, increment and
// decrement, and the sign.
var operators = map[token.Token][]token.Token{
	token.ADD: {token.SUB}, token.SUB: {token.ADD}, token.MUL: {token.QUO}, token.QUO: {token.MUL}, token.REM: {token.MUL},
	token.LSS: {token.LEQ, token.GEQ}, token.LEQ: {token.LSS, token.GTR}, token.GTR: {token.GEQ, token.LEQ}, token.GEQ: {token.GTR, token.LSS},
	token.EQL: {token.NEQ}, token.NEQ: {token.EQL},
	token.INC: {token.DEC}, token.DEC: {token.INC},
}

// A mutant is a source file with one operator replaced.
type mutant struct {
	at       token.Position
	from, to token.Token
	// hash depends on nothing outside the mutant's declaration, so that an edit elsewhere does not move it to the other half.
	hash [sha256.Size]byte
}

func (m mutant) String() string { return fmt.Sprintf("%s %s to %s", m.at, m.from, m.to) }

// frozen reports whether it belongs to the half that no check is to be written for.
func (m mutant) frozen() bool { return m.hash[len(m.hash)-1]%2 == 1 }

func (m mutant) source() ([]byte, error) {
	text, err := os.ReadFile(m.at.Filename)
	if err != nil {
		return nil, err
	}
	return slices.Concat(text[:m.at.Offset], []byte(m.to.String()), text[m.at.Offset+len(m.from.String()):]), nil
}

// mutantsIn returns those of the packages in some folders, in an order that is as good as random.
func mutantsIn(dirs ...string) (all []mutant, err error) {
	files := token.NewFileSet()
	for _, dir := range dirs {
		names, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is well formed
		if names == nil {
			return nil, fmt.Errorf("no Go files in %s; run this in the root of the repository", dir)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(files, name, nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			all = append(all, mutantsOf(files, file)...)
		}
	}
	slices.SortFunc(all, func(a, b mutant) int { return bytes.Compare(a.hash[:], b.hash[:]) })
	return all, nil
}

func mutantsOf(files *token.FileSet, file *ast.File) (all []mutant) {
	seen := map[string]int{}
	for _, decl := range file.Decls {
		owner := ""
		if f, ok := decl.(*ast.FuncDecl); ok {
			owner = f.Name.Name
		}
		ast.Inspect(decl, func(node ast.Node) bool {
			pos, from := operatorOf(node)
			for _, to := range operators[from] {
				m := mutant{at: files.Position(pos), from: from, to: to}
				name := fmt.Sprint(filepath.ToSlash(m.at.Filename), " ", owner, " ", from, " ", to)
				seen[name]++
				m.hash = sha256.Sum256(fmt.Append(nil, name, seen[name]))
				all = append(all, m)
			}
			return true
		})
	}
	return all
}

func operatorOf(node ast.Node) (token.Pos, token.Token) {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		return n.OpPos, n.Op
	case *ast.UnaryExpr:
		return n.OpPos, n.Op
	case *ast.IncDecStmt:
		return n.TokPos, n.Tok
	}
	return token.NoPos, token.ILLEGAL
}
