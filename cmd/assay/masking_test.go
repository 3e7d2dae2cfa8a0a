package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// unmasked says why a file, or the files of a folder, may write or print past package redact.
var unmasked = map[string]string{
	"cmd/assay/main.go":                                            "it hands its streams to execute, which masks them",
	"cmd/assay/extract.go":                                         "Assay's own files",
	"cmd/assay/explore.go":                                         "a model's graph",
	"cmd/assay/init.go":                                            "the user's profile, which names variables for its secrets",
	"cmd/assay/lab_platform.go":                                    "measures of the lab",
	"cmd/assay/internal/labrun/down.go":                            "an empty file",
	"conformance/adapter/check":                                    "a program of its own",
	"conformance/adapters":                                         "programs under test",
	"conformance/testees":                                          "programs under test",
	"conformance/deliverytest/internal/driver":                     "a program under test",
	"conformance/substratetest/internal/bridge":                    "a store under test",
	"conformance/lab":                                              "the settings of the lab's software",
	"conformance/recorder.go":                                      "it opens a file for a masking writer",
	"conformance/watch.go":                                         "an empty file",
	"conformance/stomptest/internal/application/recording/save.go": "a recording is masked as it is made, and has to stay playable",
	"conformance/internal/files/outdir":                            "the masking writer of files",
	"conformance/internal/files/memo":                              "a private cache",
	"conformance/internal/files/userkey":                           "the user's key",
	"conformance/internal/files/yamlfile":                          "a baseline, with the user's comments and entries from masked results",
	"conformance/internal/gotest/testlog":                          "the masking writer of tests",
	"conformance/internal/gotest/gofuzz/journal.go":                "a temporary file, and what a connection has masked",
	"conformance/internal/gotest/hosted/panics.go":                 "a temporary file",
	"conformance/internal/gotest/postmortem":                       "a temporary file that is masked, and the shell that prints it",
	"conformance/internal/gotest/seedrun/player.go":                "temporary files",
	"conformance/internal/gotest/suiterun/journal.go":              "a temporary file",
	"conformance/internal/gotest/suiterun/library.go":              "temporary files",
	"conformance/internal/process/child":                           "the log of a process, which no report has as it is",
	"conformance/internal/process/browser":                         "Assay's own tests",
	"conformance/internal/selftest":                                "Assay's own tests",
	"conformance/ssetest/internal/simulation":                      "Assay's own tests",
	"conformance/internal/text/commonwords/gen":                    "a generator",
}

var (
	writesOrPrints = regexp.MustCompile(`^(os\.(WriteFile|Create|CreateTemp|OpenFile|Stdout|Stderr)|(maybe|renameio)\.WriteFile|(fmt|log)\.Print(f|ln)?)$`)
	logsInATest    = regexp.MustCompile(`^(\w+\.)*(t|tb|f)\.((Log|Error|Fatal|Skip)f?|Output)$`)
)

// A new file or message goes through outdir, testlog or the streams of the command, and so cannot forget its secrets.
func TestAllOutputIsMasked(t *testing.T) {
	used := map[string]bool{}
	for _, p := range packages(t) {
		folder := strings.TrimPrefix(p.ImportPath, module)
		if !strings.HasPrefix(folder, "conformance") && !strings.HasPrefix(folder, "cmd/") {
			continue
		}
		for _, name := range p.GoFiles {
			file := folder + "/" + name
			for _, use := range unmaskedUses(t, file) {
				place := file
				for found := true; found && unmasked[place] == ""; {
					place, _, found = strings.CutLast(place, "/")
				}
				if used[place] = true; unmasked[place] == "" {
					t.Errorf("%s uses %s, which masks no secret", file, use)
				}
			}
		}
	}
	for place := range unmasked {
		if !used[place] {
			t.Errorf("%s needs no exception", place)
		}
	}
}

func unmaskedUses(t *testing.T, name string) (uses []string) {
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join("../..", name), nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	isForTests := slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return i.Path.Value == `"testing"` })
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			if use := types.ExprString(node); writesOrPrints.MatchString(use) {
				uses = append(uses, use)
			}
		case *ast.CallExpr:
			if use := types.ExprString(node.Fun); isForTests && logsInATest.MatchString(use) && !isOneLiteral(node.Args) {
				uses = append(uses, use)
			}
		}
	}
	return uses
}

func isOneLiteral(args []ast.Expr) bool {
	if len(args) != 1 {
		return false
	}
	_, isLiteral := args[0].(*ast.BasicLit)
	return isLiteral
}
