package conformance_test

import (
	"flag"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/spec/testtier"
)

var updateAliases = flag.Bool("update-aliases", false, "rewrite the definitions in the comments of type aliases")

const definitionHeading = "//\n// Its definition:\n//\n"

// go doc does not follow an alias, and users cannot browse internal packages. So the comment of an alias repeats its definition.
func TestAliasesShowTheirDefinitions(t *testing.T) {
	testtier.Slow(t)
	for _, file := range slices.Concat(sourceFiles(t, "*test/*.go"), sourceFiles(t, "aliases.go")) {
		text := file.text
		for _, decl := range slices.Backward(file.Decls) {
			if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.TYPE && !d.Lparen.IsValid() && d.Doc != nil {
				if definition := file.aliased(t, d.Specs[0].(*ast.TypeSpec)); definition != "" {
					own, _, _ := strings.Cut(file.of(d.Doc)+"\n", definitionHeading)
					text = text[:d.Doc.Pos()-1] + own + definitionHeading + asComment(t, definition) + text[d.Pos()-1:]
				}
			}
		}
		if text == file.text {
			continue
		}
		if !*updateAliases {
			t.Errorf("%s is outdated: go test ./conformance -run %s -update-aliases", file.name, t.Name())
		} else if err := os.WriteFile(file.name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// A sourceFile is the only file of its file set, so that a position is an offset plus 1.
type sourceFile struct {
	*ast.File
	name, text string
}

func (f sourceFile) of(n ast.Node) string { return f.text[n.Pos()-1 : n.End()-1] }

func sourceFiles(t *testing.T, pattern string) (files []sourceFile) {
	names, err := filepath.Glob(pattern)
	if err != nil || names == nil {
		t.Fatalf("no files match %s: %v", pattern, err)
	}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, sourceFile{parsed, name, string(text)})
	}
	return files
}

// aliased returns the definition behind an alias for a type of another package under this one, and else nothing.
func (f sourceFile) aliased(t *testing.T, alias *ast.TypeSpec) string {
	target, ok := alias.Type.(*ast.SelectorExpr)
	if !ok || !alias.Assign.IsValid() {
		return ""
	}
	for _, imported := range f.Imports {
		_, dir, _ := strings.Cut(strings.Trim(imported.Path.Value, `"`), "/conformance/")
		if path.Base(dir) != f.of(target.X) {
			continue
		}
		for _, file := range sourceFiles(t, dir+"/*.go") {
			for node := range ast.Preorder(file.File) {
				if spec, ok := node.(*ast.TypeSpec); ok && spec.Name.Name == target.Sel.Name && !spec.Assign.IsValid() {
					if s, ok := spec.Type.(*ast.StructType); ok && !slices.ContainsFunc(s.Fields.List, isExported) {
						return ""
					}
					return "type " + alias.Name.Name + " " + file.of(spec.Type)
				}
			}
		}
	}
	return ""
}

func isExported(f *ast.Field) bool { return f.Names == nil || f.Names[0].IsExported() }

func asComment(t *testing.T, code string) string {
	formatted, err := format.Source([]byte(code))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	for line := range strings.Lines(string(formatted)) {
		out.WriteString(strings.TrimSpace("//\t"+line) + "\n")
	}
	return out.String()
}
