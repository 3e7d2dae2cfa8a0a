package partsuite

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/adapters"
	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestBadContractsAreNamed(t *testing.T) {
	for text, want := range map[string]string{
		`{"retention": 5}`:      `unknown key "retention", known: capacity,`,
		`{"retentionMs": "1h"}`: `retentionMs is "1h", and must be a number of milliseconds`,
		`{"capacity": -1}`:      "capacity is -1",
		`{"durable": 1}`:        "true or false",
		`{"forgetsAfterMs": 5}`: "forgetsAfterMs needs a retentionMs",
	} {
		var stated map[string]json.RawMessage
		if err := json.Unmarshal([]byte(text), &stated); err != nil {
			t.Fatal(err)
		}
		if _, err := parseContract(parts.DedupeTable, stated); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

func TestTheReferenceIsAnAdapter(t *testing.T) {
	for _, broken := range adapter.Check(t.Context(), adapter.Local(serveReference, adapter.Config{}), protocol) {
		t.Error(broken)
	}
}

func run(t *testing.T, spec string, only ...string) (cases []conformance.CaseResult) {
	target, err := conformance.ParseTarget(spec)
	if err != nil {
		t.Fatal(err)
	}
	res, err := conformance.Run(t.Context(), Suite(), conformance.Config{Target: target, Selection: conformance.Selection{Only: only}})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		if c.Verdict != conformance.NotRun && c.Verdict != conformance.Unsupported {
			cases = append(cases, c)
		}
	}
	if len(cases) == 0 {
		t.Fatal("no case has run")
	}
	return cases
}

func passes(t *testing.T, spec string) {
	for _, c := range run(t, spec) {
		if c.Verdict != conformance.Pass {
			t.Errorf("%s: %s: %s", c.ID, c.Verdict, c.Reason)
		}
	}
}

// example returns the target of an example, in which old is replaced.
func example(t *testing.T, program, old, replacement string) string {
	dir := t.TempDir()
	if err := os.CopyFS(dir, adapters.Scripts); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "parts", map[string]string{"python3": "example.py", "node": "example.mjs"}[program])
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.WriteFile(file, []byte(strings.Replace(string(text), old, replacement, 1)), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	return "exec:" + program + " " + file
}

func TestSoundPartsPass(t *testing.T) {
	testtier.Long(t)
	t.Run("reference", func(t *testing.T) { passes(t, "ref") })
	t.Run("python", func(t *testing.T) { passes(t, example(t, "python3", "", "")) })
	t.Run("node", func(t *testing.T) { passes(t, example(t, "node", "", "")) })
	t.Run("cachetools", func(t *testing.T) {
		dir := t.TempDir()
		if out, err := exec.Command("python3", "-m", "pip", "install", "--target", dir, "cachetools==6.2.1").CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		t.Setenv("PYTHONPATH", dir+string(os.PathListSeparator)+"../../../adapters/parts")
		passes(t, "exec:python3 -B ../../../lab/parts/ttlcache.py")
	})
}

const raisesIfLocked = `if self.lock.locked():
            raise KeyError(key)
        with self.lock:
            threading.Event().wait(0.0001)`

func TestBugsBehindAnAdapter(t *testing.T) {
	testtier.Long(t)
	for _, bug := range []struct{ fault, check, program, old, replacement, calls string }{
		{"collides", "dedupe-table/related-keys", "python3", "(scope, message_id)", "scope + message_id", `part.claim("ab", "c") | part.claim("a", "bc")`},
		{"blocks", "queues/leaving", "python3", "self.changed.notify_all()  #", "#", "subs[1].close()"},
		{"left-waiting", "queues/wake-up", "python3", "self.changed.notify_all()  #", "#", "reads[1] = subs[1].next()"},
		{"never-expires", "dedupe-table/expiry", "python3", "self.now += ms", "pass", "part.advance(60001)"},
		{"grows", "dedupe-table/bounded", "python3", "if end > self.now}", "}", "for i in range("},
		{"grows", "dedupe-table/bounded", "node", "this.keys.size > 100", "false", "await part.claim("},
		{"error", "sequencer/order", "python3", "self.held.pop(self.expected)", "self.held.pop(0)", `part.push(1, "m1")`},
		{"shared-result", "replay-buffer/results", "node", ".map((event) => ({ ...event }))", "", "the caller keeps"},
		{"shared-result", "sequencer/results", "python3", "released = []", `(released := vars(self).setdefault("out", [])).clear()`, "the caller reads"},
		{"withheld", "sequencer/edges", "python3", "self.expected + 8", "self.expected + 7", `part.push(8, "m8")`},
		{"race", "dedupe-table/concurrent", "node", "this.keys.add(key)", "await null; this.keys.add(key)", "concurrently, in thread 4"},
		{"race", "dedupe-table/concurrent", "python3", "with self.lock:", raisesIfLocked, "state retryable"},
		{"exit", "queues/overflow", "node", "else this.queues.delete(queue)", "else process.exit(1)", "i < 5"},
		{"hang", "dedupe-table/repeats", "node", "return false", "await new Promise(() => {})", `await part.claim("p", "k1")`},
	} {
		t.Run(bug.fault, func(t *testing.T) {
			c := run(t, example(t, bug.program, bug.old, bug.replacement), bug.check)[0]
			if c.Verdict != conformance.Fail || c.Findings[0].Check != bug.fault || !strings.Contains(c.Findings[0].Effect, bug.calls) {
				t.Errorf("%s: %s: %+v", c.Verdict, c.Reason, c.Findings)
			}
		})
	}
}

// alone returns the target of a program beside which there is nothing but its helper.
func alone(t *testing.T, program, source string) string {
	names := map[string][2]string{"python3": {"assay_parts.py", "own.py"}, "node": {"assay-parts.mjs", "own.mjs"}}[program]
	helper, err := adapters.Scripts.ReadFile("parts/" + names[0])
	dir := t.TempDir()
	err = errors.Join(err, os.WriteFile(filepath.Join(dir, names[0]), helper, 0o644), os.WriteFile(filepath.Join(dir, names[1]), []byte(source), 0o644))
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("STORAGE", dir)
	return "exec:" + program + " " + filepath.Join(dir, names[1])
}

const tableWithItsOwnClock = `
import time
from assay_parts import serve
class Table:
    def __init__(self):
        self.ends = {}
    def claim(self, *key):
        first = self.ends.get(key, 0) <= time.monotonic()
        if first:
            self.ends[key] = time.monotonic() + %d
        return first
    def %s(self, ms):
        pass
serve("own", {"dedupe-table": (Table, {"retentionMs": %[3]d, "forgetsAfterMs": %[3]d})})
`

const tableThatPausesOnce = `
import os, time
from assay_parts import serve
class Table:
    def __init__(self):
        self.ends = {}
    def claim(self, *key):
        first = self.ends.get(key, 0) <= time.monotonic()
        if first:
            self.ends[key] = time.monotonic() + 1
        return first
    def advance(self, ms):
        paused = os.path.join(os.environ["STORAGE"], "paused")
        if not os.path.exists(paused):
            os.mkdir(paused)
            time.sleep(2.5)
serve("own", {"dedupe-table": (Table, {"retentionMs": 1000, "forgetsAfterMs": 1000})})
`

const tableInAFile = `
import os
from assay_parts import serve
class Table:
    def __init__(self, namespace):
        self.file = open(os.path.join(os.environ["STORAGE"], namespace), "a+", buffering=%d)
        self.file.seek(0)
        self.keys = set(self.file)
    def claim(self, *key):
        line = ascii(key) + "\n"
        first = line not in self.keys
        self.keys.add(line)
        self.file.write(line)
        return first
    def dispose(self):
        self.file.close()
serve("own", {"dedupe-table": (Table, {"survivesKill": True})})
`

const tableWithASize = `
from assay_parts import serve
class Table:
    def __init__(self):
        self.now, self.ends = 0, {}
    def claim(self, *key):
        first = key not in self.ends
        self.ends.setdefault(key, self.now + 10)
        return first
    def advance(self, ms):
        self.now += ms
        self.ends = {key: end for key, end in self.ends.items() if end > self.now}
    def size(self):
        %s
serve("own", {"dedupe-table": (Table, {"retentionMs": 10, "forgetsAfterMs": 10, "virtualTime": True, %s})})
`

const tableWithLocks = `
import time
from assay_parts import serve
class Table:
    def __init__(self):
        self.ends, self.locks = {}, set()
    def claim(self, *key):
        first = self.ends.get(key, 0) <= time.monotonic()
        if first:
            self.ends[key] = time.monotonic() + 0.3
        self.locks.add(key)
        return first
    def size(self):
        self.ends = {key: end for key, end in self.ends.items() if end > time.monotonic()}
        %s
        return len(self.locks)
serve("own", {"dedupe-table": (Table, {"retentionMs": 300, "forgetsAfterMs": 300, %s})})
`

const lookAheadInPython = `
from assay_parts import serve
class Sequencer:
    def __init__(self):
        self.next, self.held = 250, {}
    def push(self, number, data):
        if (number - self.next) %% 256 < 8:
            self.held.setdefault(number, data)
        released = []
        while self.next in self.held and (self.next + 1) %% %d in self.held:
            released.append(self.held.pop(self.next))
            self.next = (self.next + 1) %% 256
        return tuple(released)
serve("own", {"sequencer": (Sequencer, {"first": 250, "window": 8, "wrapAfter": 255, "holdBack": 1, "ownedResults": True})})
`

const lookAheadInNode = `
import { serveParts } from './assay-parts.mjs';
function sequencer() {
  const held = new Map(), ready = [];
  let next = 0;
  return {
    push(number, data) {
      if (number >= next && !held.has(number)) held.set(number, data);
      for (; held.has(next); held.delete(next++)) ready.push(held.get(next));
      return ready.splice(0, Math.max(0, ready.length - %d));
    },
  };
}
await serveParts('own', { sequencer: [sequencer, { holdBack: 3 }] });
`

const topicsInNode = `
import { serveParts } from './assay-parts.mjs';
function topic() {
  const open = new Set();
  return {
    subscribe() {
      const s = { events: [], wake() {} };
      const poll = () => ({ data: s.events.shift(), ended: !open.has(s) });
      open.add(s);
      return {
        poll,
        close() { open.delete(s); s.wake(); },
        async next() { if (s.events.length === 0) await new Promise((wake) => (s.wake = wake)); return poll(); },
      };
    },
    publish(data) { for (const s of open) { s.events.push(data); %s } },
  };
}
function bus() {
  const topics = {};
  return { topic: (name) => (topics[%s] ??= topic()) };
}
await serveParts('own', { queues: [bus, { policy: 'unbounded', topics: true, blockingReader: true }] });
`

func TestVerdictsOnProgramsOfTheirOwn(t *testing.T) {
	testtier.Long(t)
	for name, row := range map[string]struct {
		program, source, check string
		want                   conformance.Verdict
	}{
		"seconds for hours":        {"python3", fmt.Sprintf(tableWithItsOwnClock, 24, "advance", 86_400_000), "retention", conformance.Inconclusive},
		"advance does nothing":     {"python3", fmt.Sprintf(tableWithItsOwnClock, 60, "advance", 60_000), "expiry", conformance.Inconclusive},
		"no advance":               {"python3", fmt.Sprintf(tableWithItsOwnClock, 60, "unused", 60_000), "expiry", conformance.Unsupported},
		"short enough to wait":     {"python3", fmt.Sprintf(tableWithItsOwnClock, 1, "advance", 1000), "expiry", conformance.Pass},
		"pauses while it is tried": {"python3", tableThatPausesOnce, "expiry", conformance.Pass},
		"writes each line":         {"python3", fmt.Sprintf(tableInAFile, 1), "kill", conformance.Pass},
		"writes when it closes":    {"python3", fmt.Sprintf(tableInAFile, 4096), "kill", conformance.Fail},
		"tells its size":           {"python3", fmt.Sprintf(tableWithASize, "return len(self.ends)", ""), "bounded", conformance.Pass},
		"cannot tell its size":     {"python3", fmt.Sprintf(tableWithASize, "raise OSError('the store is down')", ""), "bounded", conformance.Inconclusive},
		"expires before a sweep":   {"python3", fmt.Sprintf(tableWithASize, "return len(self.ends)", `"capacity": 8`), "bounded", conformance.Inconclusive},
		"frees its locks":          {"python3", fmt.Sprintf(tableWithLocks, "self.locks &= set(self.ends)", `"freesAfterMs": 300`), "bounded", conformance.Pass},
		"keeps its locks":          {"python3", fmt.Sprintf(tableWithLocks, "", `"freesAfterMs": 300`), "bounded", conformance.Fail},
		"may free its locks later": {"python3", fmt.Sprintf(tableWithLocks, "", ""), "bounded", conformance.Inconclusive},
		"has no exact clock":       {"python3", fmt.Sprintf(tableWithLocks, "", ""), "edges", conformance.Unsupported},
		"looks ahead":              {"python3", fmt.Sprintf(lookAheadInPython, 256), "wrap-around", conformance.Pass},
		"stalls at the wrap":       {"python3", fmt.Sprintf(lookAheadInPython, 257), "wrap-around", conformance.Fail},
		"returns tuples":           {"python3", fmt.Sprintf(lookAheadInPython, 256), "results", conformance.Unsupported},
		"holds three back":         {"node", fmt.Sprintf(lookAheadInNode, 3), "edges", conformance.Pass},
		"holds four back":          {"node", fmt.Sprintf(lookAheadInNode, 4), "edges", conformance.Fail},
		"wakes its readers":        {"node", fmt.Sprintf(topicsInNode, "s.wake();", "name"), "wake-up", conformance.Pass},
		"wakes nobody":             {"node", fmt.Sprintf(topicsInNode, "", "name"), "wake-up", conformance.Fail},
		"keeps topics apart":       {"node", fmt.Sprintf(topicsInNode, "", "name"), "topics", conformance.Pass},
		"folds the case of them":   {"node", fmt.Sprintf(topicsInNode, "", "name.toLowerCase()"), "topics", conformance.Fail},
	} {
		t.Run(name, func(t *testing.T) {
			target, err := conformance.ParseTarget(alone(t, row.program, row.source))
			if err != nil {
				t.Fatal(err)
			}
			role := regexp.MustCompile(`dedupe-table|queues|sequencer`).FindString(row.source)
			if got := suitetest.One(t, Suite(), conformance.Config{Target: target}, "parts/"+role+"/"+row.check); got.Verdict != row.want {
				t.Error(suitetest.Told(got))
			}
		})
	}
}
