package mutants

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Building a judge takes ten times as long as running it. So the mutants that edit only bodies of functions share one build: it has an
// edited copy of each such function, which the original calls instead of its own body when selectVariable names the mutant.

const selectVariable = "ASSAY_MUTANT"

// A sharedJudge is one build of the judge with many mutants in it.
type sharedJudge struct {
	binary string
	has    map[string]bool // by name
}

// buildShared builds a judge with those mutants of list that can share one.
func buildShared(ctx context.Context, root, dir string, list []Mutant) (*sharedJudge, error) {
	files, has, err := combine(root, list)
	if err != nil {
		return nil, err
	}
	overlay, err := writeOverlay(dir, files)
	if err != nil {
		return nil, err
	}
	binary, err := build(ctx, root, dir, overlay, suiteJudge)
	return &sharedJudge{binary, has}, err
}

// catch is Mutant.Catch without a build.
func (s *sharedJudge) catch(ctx context.Context, m Mutant, root, dir string) ([]Catch, error) {
	v, err := m.run(ctx, dir, s.binary, append([]string{m.firstFlag()}, m.Breaks...), selectVariable+"="+m.Name)
	if err != nil {
		return nil, err
	}
	overlay, err := m.overlay(root, dir)
	if err != nil {
		return nil, err
	}
	return m.conclude(ctx, root, overlay, v.Caught)
}

// combine returns the changed and added source files by path, and the names of the mutants that are in them.
func combine(root string, list []Mutant) (files map[string]string, has map[string]bool, err error) {
	files, has = map[string]string{}, map[string]bool{}
	byFile := map[string][]Mutant{}
	for _, m := range list {
		byFile[m.source(root)] = append(byFile[m.source(root)], m)
	}
	for path, mutants := range byFile {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, nil, err
		}
		original, err := parse(string(data))
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", path, err)
		}
		calls := make([]string, len(original.Decls))
		var copies strings.Builder
		for n, m := range mutants {
			edited, err := m.edited(root)
			if err != nil {
				return nil, nil, err
			}
			for i, changed := range original.changedFunctions(edited) {
				name := fmt.Sprintf("mutant%d%s", n, changed.Name.Name)
				calls[i] += fmt.Sprintf("if selectedMutant == %q { %s };", m.Name, callOf(changed, name))
				fmt.Fprintf(&copies, "\n%s%s%s\n", edited[offset(changed.Pos()):offset(changed.Name.Pos())], name, edited[offset(changed.Name.End()):offset(changed.End())])
				has[m.Name] = true
			}
		}
		text := original.text
		for i, call := range slices.Backward(calls) {
			if call != "" {
				at := offset(original.Decls[i].(*ast.FuncDecl).Body.Lbrace) + 1
				text = text[:at] + call + text[at:]
			}
		}
		files[path] = text + copies.String()
		files[filepath.Join(filepath.Dir(path), "selected_mutant.go")] = fmt.Sprintf(
			"package %s\n\nimport \"os\"\n\nvar selectedMutant = os.Getenv(%q)\n", original.Name.Name, selectVariable)
	}
	return files, has, nil
}

type sourceFile struct {
	*ast.File
	text string
}

func parse(text string) (sourceFile, error) {
	f, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	return sourceFile{f, text}, err
}

// offset holds for the only file of a file set.
func offset(p token.Pos) int { return int(p) - 1 }

func (f sourceFile) of(n ast.Node) string { return f.text[offset(n.Pos()):offset(n.End())] }

// changedFunctions returns the functions that differ in edited, by their index among the declarations. It returns none if anything else
// differs too, or if one of them would not behave the same when called by its original.
func (f sourceFile) changedFunctions(edited string) map[int]*ast.FuncDecl {
	e, err := parse(edited)
	if err != nil || len(e.Decls) != len(f.Decls) {
		return nil
	}
	changed := map[int]*ast.FuncDecl{}
	for i, decl := range f.Decls {
		if f.of(decl) == e.of(e.Decls[i]) {
			continue
		}
		before, _ := decl.(*ast.FuncDecl)
		after, _ := e.Decls[i].(*ast.FuncDecl)
		// recover works only in the deferred function itself.
		if before == nil || after == nil || f.of(before.Type) != e.of(after.Type) || strings.Contains(e.of(after), "recover()") || !allNamed(after) {
			return nil
		}
		changed[i] = after
	}
	return changed
}

// allNamed reports whether a function can pass on its receiver and all its parameters.
func allNamed(f *ast.FuncDecl) bool {
	return !slices.Contains(slices.Concat(names(f.Recv), names(f.Type.TypeParams), names(f.Type.Params)), "_")
}

func names(fields *ast.FieldList) (out []string) {
	if fields == nil {
		return nil
	}
	for _, field := range fields.List {
		if len(field.Names) == 0 {
			out = append(out, "_")
		}
		for _, name := range field.Names {
			out = append(out, name.Name)
		}
	}
	return out
}

// callOf returns the statements with which f leaves its work to a function of the same signature.
func callOf(f *ast.FuncDecl, name string) string {
	if f.Recv != nil {
		name = names(f.Recv)[0] + "." + name
	}
	if f.Type.TypeParams != nil {
		name += "[" + strings.Join(names(f.Type.TypeParams), ", ") + "]"
	}
	arguments := strings.Join(names(f.Type.Params), ", ")
	if list := f.Type.Params.List; len(list) > 0 {
		if _, variadic := list[len(list)-1].Type.(*ast.Ellipsis); variadic {
			arguments += "..."
		}
	}
	if f.Type.Results == nil {
		return name + "(" + arguments + "); return"
	}
	return "return " + name + "(" + arguments + ")"
}

func TestSharedBuildHasOneMutantAtATime(t *testing.T) {
	const program = `package main

const greeting = "a"

type box[T any] struct{ items []T }

func (b *box[T]) add(items ...T) { b.items = append(b.items, items...) }

func first[T any](items []T) (item T) { return items[0] }

func unnamed(int) string { return "u" }

func rescue() { _ = recover() }

func main() {
	var b box[string]
	b.add("x", "y")
	print(greeting, first(b.items), len(b.items), unnamed(0))
}
`
	root := t.TempDir()
	for name, text := range map[string]string{"main.go": program, "go.mod": "module example\n\ngo 1.22\n"} {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	rows := []struct{ name, find, replace, prints string }{
		{"none", "func main", "func main", "ax2u"},
		{"drops", "b.items, items...", "b.items, items[1:]...", "ay1u"},
		{"repeats", "b.items, items...", "items, items...", "ax4u"},
		{"last", "items[0]", "items[1]", "ay2u"},
		{"constant", `"a"`, `"b"`, "ax2u"},
		{"unnamed", `"u"`, `"v"`, "ax2u"},
		{"recovers", "_ = recover()", "print(recover() == nil)", "ax2u"},
	}
	var list []Mutant
	for _, row := range rows {
		list = append(list, Mutant{Name: row.name, File: "main.go", Find: row.find, Replace: row.replace})
	}
	files, has, err := combine(root, list)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	overlay, err := writeOverlay(dir, files)
	if err != nil {
		t.Fatal(err)
	}
	binary, err := build(t.Context(), root, dir, overlay, ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range rows {
		run := exec.CommandContext(t.Context(), binary)
		run.Env = append(os.Environ(), selectVariable+"="+row.name)
		out, err := run.CombinedOutput()
		if err != nil || string(out) != row.prints || has[row.name] != (row.prints != "ax2u") {
			t.Errorf("%s: in the build: %v; prints %q, want %q: %v", row.name, has[row.name], out, row.prints, err)
		}
	}
}
