package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/spec/testtier"
)

const module = "github.com/assay/assay/"

// tiers is the one package that the tests of every layer may import.
const tiers = "spec/testtier"

// listed is what go list says of a package.
type listed struct {
	ImportPath   string
	Name         string
	GoFiles      []string
	Imports      []string
	TestImports  []string
	XTestImports []string
	Deps         []string
}

// goList takes most of a second, so the tests share its output.
var goList = sync.OnceValues(func() ([]byte, error) {
	cmd := exec.Command("go", "list", "-json=ImportPath,Name,GoFiles,Imports,TestImports,XTestImports,Deps", "./...")
	cmd.Dir = "../.."
	return cmd.Output()
})

func packages(t *testing.T) []listed {
	t.Helper()
	out, err := goList()
	if err != nil {
		t.Fatal(err)
	}
	var all []listed
	for dec := json.NewDecoder(bytes.NewReader(out)); ; {
		var p listed
		if err := dec.Decode(&p); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
}

// may says which floors the packages of a floor may import.
var may = map[string][]string{
	"spec":        {"spec"},
	"model":       {"spec", "model"},
	"impl":        {"impl"},
	"corpus":      {"spec", "corpus"},
	"conformance": {"spec", "model", "impl", "corpus", "conformance"},
	"fuzz":        {"spec", "model", "impl", "corpus", "conformance", "fuzz"},
	"cmd":         {"spec", "model", "impl", "corpus", "conformance", "fuzz", "cmd"},
}

// touchesTheWorld are packages that mean I/O: the network, processes, files.
var touchesTheWorld = []string{"net", "net/http", "os", "os/exec", "syscall", "crypto/tls", "io/ioutil"}

// mayTouch reports whether a package of impl does I/O, as its path says.
func mayTouch(at string) bool {
	return strings.HasPrefix(at, "impl/stomp/broker") ||
		slices.Contains([]string{
			"impl/farewell", "impl/internal/realpath", "impl/pipenet", "impl/stomp/client", "impl/eventbus/sse", "impl/eventbus/daemon",
			"impl/substrate", "impl/substrate/link", "impl/substrate/journal", "impl/substrate/store/sqlite", "impl/substrate/relay/natsstream",
			"impl/substrate/relay/natsstream/natstest", "impl/databus/host", "impl/databus/socket",
		}, at)
}

// The floors hold: what each package imports, its tests included, lies where it may.
func TestFloors(t *testing.T) {
	testtier.Slow(t)
	for _, p := range packages(t) {
		at := strings.TrimPrefix(p.ImportPath, module)
		floor, _, _ := strings.Cut(at, "/")
		allowed, known := may[floor]
		if !known {
			t.Errorf("%s is on no floor", at)
			continue
		}
		for _, imp := range slices.Concat(p.Imports, p.TestImports, p.XTestImports) {
			to, ours := strings.CutPrefix(imp, module)
			if !ours || to == at || to == tiers && !slices.Contains(p.Imports, imp) {
				continue
			}
			if below, _, _ := strings.Cut(to, "/"); !slices.Contains(allowed, below) {
				t.Errorf("%s imports %s: %s may import %v", at, to, floor, allowed)
			}
			if a, b := protocolOf(at), protocolOf(to); a != "" && b != "" && a != b {
				t.Errorf("%s imports %s: protocols do not import each other", at, to)
			}
		}
		for _, imp := range p.Imports {
			if at != tiers && slices.Contains(touchesTheWorld, imp) && (floor == "spec" || floor == "model" || floor == "impl" && !mayTouch(at)) {
				if at == "impl/stomp/frame" && imp == "net" {
					// net.Buffers lets the caller's connection write a header and a body in one call; nothing
					// here opens, reads or closes one.
					continue
				}
				t.Errorf("%s imports %s: only conformance, fuzz, cmd and the packages of impl that say so touch the world", at, imp)
			}
		}
	}
}

// A user's adapter stops building if its kit needs a module that its go.sum does not list.
func TestTheKitForAdaptersNeedsNoFurtherModule(t *testing.T) {
	all := packages(t)
	kit := all[slices.IndexFunc(all, func(p listed) bool { return p.ImportPath == module+"conformance/adapters/sseclient" })]
	for _, dep := range kit.Deps {
		host, _, _ := strings.Cut(dep, "/")
		if strings.Contains(host, ".") && !strings.HasPrefix(dep, module) && !strings.HasPrefix(dep, "github.com/goccy/go-yaml") {
			t.Errorf("%s depends on %s", kit.ImportPath, dep)
		}
	}
}

// The folders of conformance/internal that package conformance is built from know no case. The others serve the suites.
func TestFoldersBelowTheRunner(t *testing.T) {
	below := []string{"concurrent", "text", "files", "connection", "process", "runner"}
	above := []string{"search", "defect", "report", "gotest", "suite", "selftest"}
	for _, p := range packages(t) {
		folder := internalFolder(p.ImportPath)
		switch {
		case folder == "":
		case slices.Contains(below, folder):
			if slices.Contains(p.Deps, module+"conformance") {
				t.Errorf("%s depends on package conformance", p.ImportPath)
			}
		case !slices.Contains(above, folder):
			t.Errorf("%s is in none of the folders %v and %v", p.ImportPath, below, above)
		}
	}
}

// internalFolder returns the folder of conformance/internal that holds a package; empty if none does.
func internalFolder(importPath string) string {
	rest, inside := strings.CutPrefix(importPath, module+"conformance/internal/")
	if !inside {
		return ""
	}
	folder, _, _ := strings.Cut(rest, "/")
	return folder
}

// A transport knows no law, and the test helpers bring neither the lab nor the libraries of every report format into a user's build.
func TestPackagesStayApart(t *testing.T) {
	apart := map[string][]string{"conformance/internal/connection/transport": {"spec", "corpus"}}
	for _, name := range []string{"search/campaign", "defect/shrink"} {
		apart["conformance/internal/"+name] = []string{"conformance"}
	}
	for _, name := range []string{"suitetest", "stomptest", "ssetest", "eventbustest", "substratetest", "databustest", "deliverytest", "partstest"} {
		apart["conformance/"+name] = []string{"conformance/report", "conformance/lab", "conformance/suites"}
	}
	for _, p := range packages(t) {
		at := strings.TrimPrefix(p.ImportPath, module)
		for _, other := range apart[at] {
			if slices.Contains(p.Deps, module+other) {
				t.Errorf("%s depends on %s", at, other)
			}
		}
		delete(apart, at)
		if strings.HasPrefix(at, "cmd/assay/") && slices.Contains(p.Deps, "github.com/alecthomas/kong") {
			t.Errorf("%s depends on the parser of flags, which belong in cmd/assay", at)
		}
	}
	for at := range apart {
		t.Errorf("there is no package %s", at)
	}
}

// SUBSTRATE-STORE-007: what a browser needs of the substrate builds for one.
func TestSubstrateBuildsForBrowsers(t *testing.T) {
	testtier.Slow(t)
	cmd := exec.CommandContext(t.Context(), "go", "build")
	for _, name := range []string{"wire", "handshake", "store", "engine", "observe", "relay"} {
		cmd.Args = append(cmd.Args, module+"impl/substrate/"+name)
	}
	cmd.Dir = "../.."
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// protocolOf returns the protocol whose folder a package is in, empty for generic machinery.
func protocolOf(at string) string {
	for _, element := range strings.Split(at, "/") {
		for _, protocol := range []string{"stomp", "eventbus", "substrate", "databus"} {
			if element == protocol || element == protocol+"model" || element == protocol+"test" {
				return protocol
			}
		}
	}
	return ""
}

// Public package names are unique, so that no user's import needs an alias, and none is a drawer.
func TestPackageNames(t *testing.T) {
	seen := map[string]string{}
	for _, p := range packages(t) {
		if p.Name == "main" {
			continue
		}
		// The suites have the same shape, so an internal name is unique only among those who can import it.
		name := p.Name
		if parent, _, internal := strings.Cut(p.ImportPath, "/internal/"); internal {
			name = parent + "/" + name
		}
		if other := seen[name]; other != "" {
			t.Errorf("%s and %s are both called %s", other, p.ImportPath, p.Name)
		}
		seen[name] = p.ImportPath
		if slices.Contains([]string{"util", "utils", "common", "helper", "helpers", "pkg", "misc", "base"}, p.Name) {
			t.Errorf("%s is named for nothing that it does", p.ImportPath)
		}
	}
}

// A user finds each package that they can import on one page.
func TestTheManualNamesEachPublicPackage(t *testing.T) {
	page, err := os.ReadFile("../../docs/go.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range packages(t) {
		at, under := strings.CutPrefix(p.ImportPath, module+"conformance/")
		if !under || p.Name == "main" || p.GoFiles == nil || strings.Contains(p.ImportPath, "/internal/") {
			continue
		}
		if !bytes.Contains(page, []byte("`"+at+"`")) && !bytes.Contains(page, []byte("`conformance/"+at+"`")) {
			t.Errorf("docs/go.md does not name %s: name it there, or make it internal", at)
		}
	}
}

// The top level holds what it is meant to hold and nothing else.
func TestTopLevel(t *testing.T) {
	entries, err := os.ReadDir("../..")
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		".ci", ".git", ".gitignore", ".python-version", "LICENSE", "Makefile", "README.md", "cmd", "conformance", "corpus",
		"docs", "fuzz", "go.mod", "go.sum", "impl", "model", "spec",
	}
	made := []string{".cache", "assay-report", "lab-report", "assay", "dist"} // by the command's defaults, ignored by git
	for _, e := range entries {
		if name := path.Base(e.Name()); !slices.Contains(want, name) && !slices.Contains(made, name) {
			t.Errorf("%s does not belong at the top level", name)
		}
	}
}

// A requirement in go.mod would raise the release that a user has pinned in order to test it, and go install refuses a module with a replace.
func TestGoModLeavesTargetsToTheUser(t *testing.T) {
	text, err := os.ReadFile("../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"tmaxmax/go-sse", "r3labs/sse", "launchdarkly/eventsource", "eclipse/paho", "twmb/franz-go", "nats-io/nats-server", "=>"} {
		if bytes.Contains(text, []byte(name)) {
			t.Errorf("go.mod has %q, which belongs in conformance/lab/thirdparty/go.mod", name)
		}
	}
}

func TestPropertyTestsAreSeeded(t *testing.T) {
	for _, p := range packages(t) {
		imports := slices.Concat(p.TestImports, p.XTestImports)
		if slices.Contains(imports, "pgregory.net/rapid") && !slices.Contains(imports, module+tiers) {
			t.Errorf("the tests of %s draw a random seed: import %s", p.ImportPath, tiers)
		}
	}
}

// What a run decides can be explored state by state only as long as it has no I/O, clock or lock.
func TestDecisionsOfTheRunnerArePure(t *testing.T) {
	pure := []string{"conformance/internal/runner/plan", "conformance/internal/runner/schedule", "conformance/internal/runner/confirm"}
	// Of json, profile and result they use only types and their methods.
	allowed := append([]string{"cmp", "fmt", "maps", "path", "slices", "strings", "encoding/json", "conformance/internal/files/profile", "conformance/result"}, pure...)
	found := 0
	for _, p := range packages(t) {
		at := strings.TrimPrefix(p.ImportPath, module)
		if !slices.Contains(pure, at) {
			continue
		}
		found++
		for _, imported := range p.Imports {
			if !slices.Contains(allowed, strings.TrimPrefix(imported, module)) {
				t.Errorf("%s imports %s", at, imported)
			}
		}
	}
	if found != len(pure) {
		t.Errorf("found %d of %v", found, pure)
	}
}
