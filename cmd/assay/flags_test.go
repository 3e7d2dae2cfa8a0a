package main

import (
	"io"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec/testtier"
)

func freshParser(t *testing.T) (*cli, *kong.Kong) {
	t.Helper()
	c := new(cli)
	parser, err := newParser(c, streams{out: io.Discard, err: io.Discard}, func(int) {})
	if err != nil {
		t.Fatal(err)
	}
	return c, parser
}

// commands returns the nodes by their words.
func commands(t *testing.T) map[string]*kong.Node {
	_, parser := freshParser(t)
	all := map[string]*kong.Node{}
	for _, leaf := range parser.Model.Leaves(false) {
		all[leaf.Path()] = leaf
	}
	return all
}

// typed returns a flag with a value that its type takes.
func typed(flag *kong.Flag, name string) []string {
	value := "1"
	switch target := strings.TrimLeft(flag.Target.Type().String(), "*"); {
	case flag.IsBool():
		return []string{name}
	case flag.Enum != "":
		value = flag.EnumSlice()[0]
	case target == "time.Duration":
		value = "1s"
	case flag.IsMap():
		value = "a=b"
	}
	return []string{name, value}
}

var flagInHelp = regexp.MustCompile(`(?m)^ +(?:-\w, )?(--[a-z-]+)(?:=|  |$)`)

func TestTheHelpOfASuiteListsTheFlagsThatItTakes(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	_, parser := freshParser(t)
	for _, command := range suiteCommands {
		node, names := commands(t)[command], suites.Names()
		if node.Positional[0].Enum != "" {
			names = node.Positional[0].EnumSlice()
		}
		for _, name := range names {
			suite, _ := suites.Named(name)
			taken := []string{"--help"}
			for _, flag := range node.Flags {
				kctx, err := kong.Trace(parser, slices.Concat([]string{command, name}, typed(flag, "--"+flag.Name)))
				if err != nil || kctx.Error != nil {
					t.Fatal(command, flag.Name, err, kctx.Error)
				}
				if warnings, err := misplacedFlags(kctx, suite); warnings == nil && err == nil {
					taken = append(taken, "--"+flag.Name)
				}
			}
			_, help := said(t, command, name, "--help")
			var listed []string
			for _, m := range flagInHelp.FindAllStringSubmatch(help, -1) {
				listed = append(listed, m[1])
			}
			_, completed := said(t, completeWord, command, name, "--")
			for what, offered := range map[string][]string{"help": listed, "completion": strings.Fields(completed)} {
				if diff := cmp.Diff(slices.Sorted(slices.Values(taken)), slices.Sorted(slices.Values(offered))); diff != "" {
					t.Errorf("%s %s (-taken +%s):\n%s", command, name, what, diff)
				}
			}
		}
	}
}

func TestAFlagForAnotherSuiteIsRefusedOrWarnedOf(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]struct {
		status int
		text   string
	}{
		"test delivery --list --publish x":  {conformance.ExitUsage, "--publish is for sse-server, and not for delivery"},
		"test delivery --list --listen :0":  {conformance.ExitUsage, "did you mean --listens?"},
		"test delivery --list --real-names": {conformance.ExitHeld, "warning: --real-names is for stomp, and not for delivery"},
	} {
		if status, text := said(t, strings.Fields(line)...); status != want.status || !strings.Contains(text, want.text) {
			t.Errorf("%s: exit %d: %.300s", line, status, text)
		}
	}
}

func TestEveryReleasedFlagIsStillTaken(t *testing.T) {
	t.Parallel()
	released, err := os.ReadFile("testdata/released-flags.txt")
	if err != nil {
		t.Fatal(err)
	}
	_, parser := freshParser(t)
	all := commands(t)
	for line := range strings.Lines(string(released)) {
		command, names, _ := strings.Cut(line, ":")
		for name := range strings.FieldsSeq(names) {
			i := slices.IndexFunc(all[command].Flags, func(f *kong.Flag) bool { return f.Name == name[2:] })
			if i < 0 {
				t.Errorf("%s has lost %s", command, name)
				continue
			}
			if kctx, err := kong.Trace(parser, append(strings.Fields(command), typed(all[command].Flags[i], name)...)); err != nil || kctx.Error != nil {
				t.Errorf("%s %s: %v %v", command, name, err, kctx.Error)
			}
		}
	}
}

func TestFeaturesTakesTheUsersFiles(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shop.stomp")
	if err := os.WriteFile(file, []byte("spelling \"x\" SEND x:1\na > SEND destination:{place} {spelling}\na < accepted"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, text := said(t, "features", "stomp", "ref", "--list", "--features", file); !strings.Contains(text, "/shop/") {
		t.Errorf("%.300s", text)
	}
}

// Each flag with a key sets that key, and the command that repeats a run has the flag again.
func TestADeclarationGivesTheKeyAndTheRepeatedCommand(t *testing.T) {
	t.Parallel()
	for _, flag := range commands(t)["test"].Flags {
		if !flag.Tag.Has("key") {
			continue
		}
		c, parser := freshParser(t)
		if _, err := parser.Parse(append([]string{"test", "stomp"}, typed(flag, "--"+flag.Name)...)); err != nil {
			t.Fatal(err)
		}
		suite, _ := suites.Named("stomp")
		c.Test.takeBroker(suite)
		c.Test.Access.Leak = c.Test.Leak
		plain, _ := loadProfile("")
		if p, err := c.Test.Access.profile("", suite); err != nil || reflect.DeepEqual(p, plain) {
			t.Errorf("--%s does not set %s: %v", flag.Name, flag.Tag.Get("key"), err)
		}
		if again := c.Test.again(conformance.Target{}); !slices.Contains(strings.Fields(again), "--"+flag.Name) {
			t.Errorf("--%s is not in %s", flag.Name, again)
		}
	}
}

var (
	codeSpan    = regexp.MustCompile("`([^`\n]+)`")
	quotedWords = regexp.MustCompile(`'[^']*'|"[^"]*"| -- .*`)
	dottedKey   = regexp.MustCompile(`^([a-z-]+(?:\.[a-z-]+)+)(?::|$)`)
)

// The manual quotes no flag that is gone or an older spelling, and no key that a profile does not have.
func TestTheManualQuotesFlagsAndKeysThatExist(t *testing.T) {
	t.Parallel()
	flags := map[string]bool{"--help": true}
	for _, node := range commands(t) {
		for _, flag := range node.Flags {
			flags["--"+flag.Name] = true
		}
	}
	known := keys(reflect.TypeFor[conformance.Profile]())
	for _, section := range suites.Sections() {
		known = append(known, keys(reflect.TypeOf(section))...)
	}
	isKey := func(quoted string) bool {
		// The members of a request or of the headers are not listed.
		return slices.ContainsFunc(known, func(key string) bool {
			return strings.HasPrefix(key+".", quoted+".") || strings.HasPrefix(quoted, key+".")
		})
	}
	// Examples of what reports hide, and flags of other programs.
	foreign := []string{"--api-key", "--port", "--ws", "--binary"}
	pages, _ := filepath.Glob("../../docs/*.md")
	// An upgrade step names what is gone.
	pages = slices.DeleteFunc(pages, func(page string) bool { return filepath.Base(page) == "changelog.md" })
	for _, page := range append(pages, "../../README.md", "../../spec/profile.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		quoted := slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return !strings.HasPrefix(line, "assay ") })
		for _, m := range codeSpan.FindAllStringSubmatch(string(text), -1) {
			quoted = append(quoted, m[1])
		}
		for _, span := range quoted {
			if m := dottedKey.FindStringSubmatch(span); m != nil && !isKey(m[1]) && isKey(strings.Split(m[1], ".")[0]) && !isFileName(m[1]) {
				t.Errorf("%s quotes the key %s", page, m[1])
			}
			if !strings.HasPrefix(span, "--") && !strings.HasPrefix(span, "assay ") {
				continue
			}
			for word := range strings.FieldsSeq(quotedWords.ReplaceAllString(" "+span, "")) {
				if name, _, _ := strings.Cut(word, "="); len(name) > 2 && strings.HasPrefix(name, "--") && !flags[name] && !slices.Contains(foreign, name) {
					t.Errorf("%s quotes the flag %s", page, name)
				}
			}
		}
	}
}

func isFileName(word string) bool {
	return slices.Contains([]string{".md", ".yaml", ".json", ".go", ".py"}, filepath.Ext(word))
}
