package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The layers of a suite, each of which may depend only on itself and those before it.
const (
	connectionLayer = iota
	judgeLayer
	probeLayer
	casesLayer
	diagnosisLayer
	aboveLayers // puts the suite together, or is another suite
)

const (
	stompSuite = "conformance/stomptest/internal/"
	sseSuite   = "conformance/ssetest/internal/sseserver/"
	sharedSSE  = "conformance/internal/suite/sse/"
)

// layers has every folder of the two suites for servers.
var layers = map[string][aboveLayers + 1]string{
	stompSuite: {
		connectionLayer: "connection",
		judgeLayer:      "judge",
		probeLayer:      "probe",
		casesLayer:      "cases session",
		diagnosisLayer:  "diagnosis",
		aboveLayers:     "server application client decodecheck framelimits",
	},
	sseSuite: {
		connectionLayer: "feed",
		judgeLayer:      "judge",
		probeLayer:      "probe",
		casesLayer:      "check basic session witness cases",
		diagnosisLayer:  "diagnosis",
	},
	sharedSSE: {
		connectionLayer: "traffic wire",
		judgeLayer:      "eventdiff monitor",
	},
}

// layerOf returns the layer of a package; -1 if it has none. inSuite says that it should have one.
func layerOf(importPath string) (layer int, inSuite bool) {
	for folder, names := range layers {
		if rest, found := strings.CutPrefix(importPath, module+folder); found {
			name, _, _ := strings.Cut(rest, "/")
			return slices.IndexFunc(names[:], func(list string) bool { return slices.Contains(strings.Fields(list), name) }), true
		}
	}
	return -1, false
}

func TestLayersOfTheSuites(t *testing.T) {
	found := map[int]bool{}
	for _, p := range packages(t) {
		layer, inSuite := layerOf(p.ImportPath)
		if inSuite && layer < 0 {
			t.Errorf("%s is in no layer", p.ImportPath)
		}
		if layer < 0 {
			continue
		}
		found[layer] = true
		for _, dep := range p.Deps {
			if other, _ := layerOf(dep); other > layer {
				t.Errorf("%s depends on %s, which is in a later layer", p.ImportPath, dep)
			}
		}
		// The runner depends on shrink, so only a direct import of that counts.
		experiments := slices.Contains(p.Deps, module+"conformance/internal/defect/triage") || slices.Contains(p.Imports, module+"conformance/internal/defect/shrink")
		if layer == connectionLayer && experiments {
			t.Errorf("%s uses triage or shrink: a connection plays no experiments", p.ImportPath)
		}
	}
	if len(found) != aboveLayers+1 {
		t.Errorf("only the layers %v have a package", found)
	}
}

// inspect calls visit for each node in the source of some packages, without their tests.
func inspect(t *testing.T, visit func(n ast.Node, at token.Position), folders ...string) {
	t.Helper()
	set := token.NewFileSet()
	for _, folder := range folders {
		names, _ := filepath.Glob("../../" + folder + "/*.go")
		if len(names) == 0 {
			t.Fatalf("there is no package %s", folder)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(set, name, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(file, func(n ast.Node) bool {
				if n != nil {
					visit(n, set.Position(n.Pos()))
				}
				return true
			})
		}
	}
}

// qualified returns a name such as time.Now; empty if the node is none.
func qualified(n ast.Node) string {
	if selector, ok := n.(*ast.SelectorExpr); ok {
		if x, ok := selector.X.(*ast.Ident); ok {
			return x.Name + "." + selector.Sel.Name
		}
	}
	return ""
}

func TestJudgesSeeOnlyRecords(t *testing.T) {
	live := regexp.MustCompile(`^(conformance\.(T|Conn)|wire\.(T|Client|Conn|Stream|Session)|feed\.(Feed|Server|Reader|Witness)|time\.(Now|Since|Until|Sleep))$`)
	inspect(t, func(n ast.Node, at token.Position) {
		if name := qualified(n); live.MatchString(name) {
			t.Errorf("%s: a judge uses %s", at, name)
		}
	}, stompSuite+"judge", stompSuite+"session/oracle", sseSuite+"judge", sharedSSE+"eventdiff")
}

// What makes a session, and what judges it, gives the same result for the same input.
func TestGeneratorAndOracleDoNoIO(t *testing.T) {
	pure := []string{stompSuite + "session", stompSuite + "session/generator", stompSuite + "session/oracle"}
	outside := regexp.MustCompile(`^(os|io|net|sync|crypto/rand)(/|$)|/(wire|check|casecontext|place|probe|guide|scripted)$`)
	for _, p := range packages(t) {
		if !slices.Contains(pure, strings.TrimPrefix(p.ImportPath, module)) {
			continue
		}
		if at := slices.IndexFunc(p.Imports, outside.MatchString); at >= 0 {
			t.Errorf("%s imports %s", p.ImportPath, p.Imports[at])
		}
	}
	live := regexp.MustCompile(`^(conformance\.(T|Conn)|time\.(Now|Since|Until|Sleep|After)|rand\.(IntN|N|Float64|Uint64|Shuffle))$`)
	inspect(t, func(n ast.Node, at token.Position) {
		if name := qualified(n); live.MatchString(name) {
			t.Errorf("%s uses %s", at, name)
		}
	}, pure...)
}

// A generated session reaches the broker as steps of the player that every other scenario has.
func TestTheGuideOfASessionHasNoConnection(t *testing.T) {
	connection := regexp.MustCompile(`^(conformance|check|wire)\.(Conn|Client)$`)
	opening := []string{"Dial", "TryDial", "Wrap", "Connect", "ConnectAs", "TrySession", "TrySessionIn"}
	inspect(t, func(n ast.Node, at token.Position) {
		selector, selects := n.(*ast.SelectorExpr)
		if !selects {
			return
		}
		of, _ := selector.X.(*ast.SelectorExpr)
		opensItself := selector.Sel.Name == "Open" && (of == nil || of.Sel.Name != "player")
		if connection.MatchString(qualified(n)) || slices.Contains(opening, selector.Sel.Name) || opensItself {
			t.Errorf("%s: the guide uses %s, and should give the player a step", at, selector.Sel.Name)
		}
	}, stompSuite+"session/guide")
}

// A function that others can set would let a connection call a later layer without importing it.
func TestNoFunctionIsInjectedIntoWire(t *testing.T) {
	inspect(t, func(n ast.Node, at token.Position) {
		var names []*ast.Ident
		var kind ast.Expr
		switch n := n.(type) {
		case *ast.StructType:
			for _, field := range n.Fields.List {
				if _, isFunc := field.Type.(*ast.FuncType); isFunc {
					names, kind = append(names, field.Names...), field.Type
				}
			}
		case *ast.ValueSpec:
			names, kind = n.Names, n.Type
		}
		if _, isFunc := kind.(*ast.FuncType); isFunc && slices.ContainsFunc(names, (*ast.Ident).IsExported) {
			t.Errorf("%s: %v can be set to any function", at, names)
		}
	}, stompSuite+"connection/wire")
}

// Package triage is the only way from an experiment to a condition in a headline.
func TestOnlyTriageWordsConditions(t *testing.T) {
	var folders []string
	for _, p := range packages(t) {
		at := strings.TrimPrefix(p.ImportPath, module)
		layer, _ := layerOf(p.ImportPath)
		ofServers := layer >= 0 && !strings.HasPrefix(at, stompSuite+"client")
		if ofServers || strings.HasPrefix(at, "conformance/ssetest/internal/") {
			folders = append(folders, at)
		}
	}
	inspect(t, func(n ast.Node, at token.Position) {
		switch n := n.(type) {
		case *ast.CallExpr:
			method, ok := n.Fun.(*ast.SelectorExpr)
			if ok && (method.Sel.Name == "If" && qualified(method) != "triage.If" || method.Sel.Name == "For" && beginsWithWhen(n.Args[0])) {
				t.Errorf("%s: a condition is worded without triage", at)
			}
		case *ast.AssignStmt:
			for i, left := range n.Lhs[:min(len(n.Lhs), len(n.Rhs))] {
				field, isField := left.(*ast.SelectorExpr)
				value, _ := n.Rhs[i].(*ast.Ident)
				if isField && field.Sel.Name == "Conditional" && value != nil && value.Name == "true" {
					t.Errorf("%s: a symptom is made conditional without triage", at)
				}
			}
		}
	}, folders...)
}

func beginsWithWhen(text ast.Expr) bool {
	if sum, ok := text.(*ast.BinaryExpr); ok {
		return beginsWithWhen(sum.X)
	}
	literal, ok := text.(*ast.BasicLit)
	return ok && strings.HasPrefix(literal.Value, `"when `)
}
