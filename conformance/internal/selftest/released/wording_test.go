package released

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/files/oldwording"
	"github.com/assay/assay/corpus"
)

var trees = flag.String("released-trees", "", "the folder with release-COMMIT for each commit among the arguments")

// Released baselines hash the reasons of findings. This finds those that are constants passed as a reason, which is most of them.
func TestRewordedReasonsAreListed(t *testing.T) {
	if *trees == "" {
		t.Skip("needs the released source: run make compat")
	}
	now := map[string]bool{}
	for _, n := range nodes(t, "../../..") {
		addStrings(now, n)
	}
	for _, c := range oldwording.Changes {
		now[c.Released] = true
	}
	scenarios, _ := fs.Glob(corpus.FS, "stomp/scenarios/*")
	var written strings.Builder // a reason there is whole, where Go may have joined it from parts
	for _, file := range scenarios {
		data, err := corpus.FS.ReadFile(file)
		check(t, err)
		written.Write(data)
	}
	if flag.NArg() == 0 {
		t.Fatal("name the releases behind -args")
	}
	for _, release := range flag.Args() {
		released := reasons(nodes(t, filepath.Join(*trees, "release-"+release, "conformance")))
		if len(released) < 2000 {
			t.Fatalf("only %d reasons of %s were found", len(released), release)
		}
		for reason := range released {
			if !now[reason] && strings.Count(reason, " ") > 1 && !asPattern(reason).MatchString(written.String()) {
				t.Errorf("%q of %s is gone: list it in conformance/internal/files/oldwording", reason, release)
			}
		}
	}
}

func asPattern(format string) *regexp.Regexp {
	return regexp.MustCompile(regexp.MustCompile(`%[a-z]`).ReplaceAllString(regexp.QuoteMeta(format), ".*"))
}

// A new wording that is also a part of another text would change that text's fingerprint.
func TestRewordedReasonsAreUnambiguous(t *testing.T) {
	texts := map[string]bool{}
	for _, dir := range []string{"substratetest", "databustest", "eventbustest", "ssetest", "stomptest", "deliverytest"} {
		for _, n := range nodes(t, filepath.Join("../../..", dir)) {
			if file, ok := n.(*ast.File); ok {
				addStrings(texts, file)
			}
		}
	}
	for _, c := range oldwording.Changes {
		if c.Now == "" {
			continue
		}
		if !texts[c.Now] || oldwording.Original(c.Now) != c.Released {
			t.Errorf("%q is not in the source, or does not lead back to %q", c.Now, c.Released)
		}
		for text := range texts {
			if text != c.Now && strings.Contains(text, c.Now) {
				t.Errorf("%q is a part of %q", c.Now, text)
			}
		}
	}
}

// nodes returns the syntax of all source below a folder, without tests.
func nodes(t *testing.T, root string) (all []ast.Node) {
	t.Helper()
	check(t, filepath.WalkDir(root, func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err == nil {
			all = slices.AppendSeq(all, ast.Preorder(f))
		}
		return err
	}))
	return all
}

func addStrings(to map[string]bool, in ast.Node) {
	for n := range ast.Preorder(in) {
		if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
			text, _ := strconv.Unquote(lit.Value)
			to[text] = true
		}
	}
}

// reasons returns the strings that are given to a field or a parameter called reason, directly or by a constant's name.
func reasons(all []ast.Node) map[string]bool {
	positions, constants := map[string][]int{}, map[string][]ast.Expr{}
	for _, n := range all {
		switch n := n.(type) {
		case *ast.FuncDecl:
			var names []*ast.Ident
			for _, field := range n.Type.Params.List {
				names = append(names, field.Names...)
			}
			if i := slices.IndexFunc(names, func(id *ast.Ident) bool { return id.Name == "reason" }); i >= 0 {
				positions[n.Name.Name] = append(positions[n.Name.Name], i)
			}
		case *ast.ValueSpec:
			for i, value := range n.Values {
				constants[n.Names[i].Name] = append(constants[n.Names[i].Name], value)
			}
		}
	}
	found := map[string]bool{}
	add := func(e ast.Expr) {
		addStrings(found, e)
		for _, value := range constants[nameOf(e)] {
			addStrings(found, value)
		}
	}
	for _, n := range all {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			if strings.EqualFold(nameOf(n.Key), "reason") {
				add(n.Value)
			}
		case *ast.CallExpr:
			for _, i := range positions[nameOf(n.Fun)] {
				if i < len(n.Args) {
					add(n.Args[i])
				}
			}
		}
	}
	return found
}

func nameOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
