package crash

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A trace is an error with its stack, as a runtime prints it.
type trace struct {
	kind, frame    string
	uncaught       bool // the runtime has printed it, and not the program
	shownFrom, end int  // lines
}

// lastTrace returns the last uncaught trace, or else the last one; nil if there is none.
func lastTrace(lines []string) (best *trace) {
	for _, read := range []func([]string) *trace{goTrace, pythonTrace, nodeTrace, cutNodeTrace, jvmTrace, rustTrace} {
		t := read(lines)
		if t != nil && (best == nil || t.uncaught && !best.uncaught || t.uncaught == best.uncaught && t.end > best.end) {
			best = t
		}
	}
	return best
}

// lastMatch returns the last line that matches, with its submatches; nil if none does.
func lastMatch(lines []string, pattern *regexp.Regexp) (at int, match []string) {
	for i, line := range slices.Backward(lines) {
		if match := pattern.FindStringSubmatch(line); match != nil {
			return i, match
		}
	}
	return -1, nil
}

func indented(line string) bool { return line[0] == ' ' || line[0] == '\t' }

func fileName(location string) string { return path.Base(strings.ReplaceAll(location, `\`, "/")) }

var (
	goHeader = regexp.MustCompile(`^(panic|fatal error|SIG(?:SEGV|BUS|FPE|ILL|ABRT)): (.*)`)
	goCall   = regexp.MustCompile(`^(?:created by (\S+).*|(\S+)\([^()]*\))$`)
	goFile   = regexp.MustCompile(`^\t.*\.\w+:\d+`)
	// goErrors are the runtime's. The value of any other panic is the program's own text.
	goErrors = regexp.MustCompile(`nil pointer dereference|(index|slice bounds|len|cap) out of range|integer divide by zero|` +
		`(send on|close of) (closed|nil) channel|assignment to entry in nil map|interface conversion|negative WaitGroup counter|` +
		`concurrent map|stack overflow|out of memory|deadlock|[uU]nlock of unlocked \w+`)
	goStandard = regexp.MustCompile(`^(panic$|(runtime|internal|sync|syscall|reflect|os|io|net|bufio|bytes|strings|strconv|slices|maps|sort|` +
		`time|context|fmt|log|encoding|compress|container|crypto|database|math|mime|regexp|text|html|unicode|iter)[./])`)
	goGenerated = regexp.MustCompile(`\.(func|gowrap|deferwrap)?\d+\b|-range\d+|-fm$|\[\.\.\.\]|[(*)]`)
)

// InGoLibrary reports whether a function, named as on a stack, belongs to Go's runtime or standard library.
func InGoLibrary(function string) bool { return goStandard.MatchString(function) }

// InGoProgram reports whether a function belongs to a testee or an adapter, and not to its library. Their kits are in Assay's own module.
func InGoProgram(function string) bool {
	return strings.HasPrefix(function, "main.") || strings.HasPrefix(function, "github.com/assay/assay/conformance/")
}

func goTrace(lines []string) *trace {
	at, header := lastMatch(lines, goHeader)
	end, _ := lastMatch(lines, goFile)
	if header == nil || end < at {
		return nil
	}
	t := &trace{kind: header[1], uncaught: true, shownFrom: at, end: end + 1}
	if known := goErrors.FindString(header[2]); known != "" {
		// Whether a reader or a writer notices the race on a map is chance.
		t.kind += " (" + strings.Replace(known, "concurrent map", "concurrent map access", 1) + ")"
	}
	goroutines := 0
	for i := at + 1; i < end && t.frame == ""; i++ {
		if strings.HasPrefix(lines[i], "goroutine ") && !strings.HasPrefix(lines[i], "goroutine 0 ") {
			goroutines++
		}
		call := goCall.FindStringSubmatch(lines[i])
		if call == nil || goroutines != 1 || !goFile.MatchString(lines[i+1]) {
			continue
		}
		switch name := call[1] + call[2]; {
		case name == "runtime/debug.Stack":
			t.uncaught = false
		case !InGoLibrary(name):
			t.frame = ShortGoName(name)
		}
	}
	return t
}

var goMajorVersion = regexp.MustCompile(`/v\d+\.`)

// ShortGoName returns a function of a stack with its package alone, and without what the compiler adds for closures and generics.
func ShortGoName(function string) string {
	return goGenerated.ReplaceAllString(path.Base(goMajorVersion.ReplaceAllString(function, ".")), "")
}

var (
	pythonHeader   = regexp.MustCompile(`^([ |+]*)(?:Exception Group )?Traceback \(most recent call last\):$`)
	pythonGroup    = regexp.MustCompile(`^  \+ Exception Group Traceback `)
	pythonGroupEnd = regexp.MustCompile(`^ +\+-{20,}$`)
	pythonFrame    = regexp.MustCompile(`^  File "(.*)", line \d+, in (.*)`)
	pythonError    = regexp.MustCompile(`^([\w.<>]+)(:|$)`)
	pythonStandard = regexp.MustCompile(`^<frozen |[/\\](lib(64)?/python[\d.]+t?|Lib)[/\\]`)
	pythonPackage  = regexp.MustCompile(`(site|dist)-packages`)
	// pythonAside precedes what the interpreter prints and goes on, also while it exits.
	pythonAside = regexp.MustCompile(`^(Exception ignored |future: <|handle: <)`)
)

func pythonTrace(lines []string) *trace {
	at, header := lastMatch(lines, pythonHeader)
	if header == nil {
		return nil
	}
	// The members of an exception group have a margin. The last one names the crash, and the group says whether it was caught.
	start, margin := at, strings.ReplaceAll(header[1], "+", "|")
	if group, _ := lastMatch(lines[:at+1], pythonGroup); group >= 0 && margin != "" {
		start = group
	}
	before := lines[max(0, start-1)]
	if pythonAside.MatchString(before) {
		return pythonTrace(lines[:start])
	}
	inModule := func(line string) bool {
		return strings.HasPrefix(line, "  |   File ") && strings.HasSuffix(line, ", in <module>")
	}
	t := &trace{uncaught: strings.HasPrefix(before, "Exception in thread ") || slices.ContainsFunc(lines[start:at], inModule)}
	for i := at + 1; i < len(lines); i++ {
		line := strings.TrimPrefix(lines[i], margin)
		if frame := pythonFrame.FindStringSubmatch(line); frame != nil {
			t.uncaught = t.uncaught || frame[2] == "<module>"
			if !pythonStandard.MatchString(frame[1]) || pythonPackage.MatchString(frame[1]) {
				t.frame = frame[2] + " (" + fileName(frame[1]) + ")"
			}
		}
		if raised := pythonError.FindStringSubmatch(line); raised != nil {
			t.kind, t.end, t.shownFrom = raised[1], i+1, max(at, i+1-shownLines)
			break
		}
	}
	if t.kind == "" || t.kind == "KeyboardInterrupt" || t.kind == "SystemExit" {
		return nil
	}
	if end, _ := lastMatch(lines, pythonGroupEnd); margin != "" {
		t.end = max(t.end, end+1)
	}
	return t
}

var (
	nodeHeader  = regexp.MustCompile(`^(?:\S.*?[ :])??\[?([\w$]*(?:Error|Exception|Rejection))( \[\w+\])?(?:: (.*)|$)`)
	nodeFrame   = regexp.MustCompile(`^\s+at (?:async )?(?:(.+?)(?: \[as .*\])? \()?(.+):\d+:\d+\)?(?: \{)?$`)
	nodeTrailer = regexp.MustCompile(`^Node\.js v\d`)
	nodeCaret   = regexp.MustCompile(`^\s*\^+$`)
	nodeCode    = regexp.MustCompile(`^  code: '([A-Z_]+)'`)
	nodeMember  = regexp.MustCompile(`^Cannot \w+ properties of \w+ (\(\w+ '[a-zA-Z_]{1,20}'\))`)
	// A callback is named by whoever calls it.
	nodeUnnamed = regexp.MustCompile(`^$|<anonymous>$|\._on(Timeout|Immediate)$`)
)

func nodeTrace(lines []string) *trace {
	t, from := &trace{kind: "an uncaught exception"}, 0
	if end, trailer := lastMatch(lines, nodeTrailer); trailer != nil {
		caret, _ := lastMatch(lines[:end], nodeCaret)
		t.uncaught, t.end, from = true, end+1, max(0, caret-2)
	} else if end, frame := lastMatch(lines, nodeFrame); frame != nil {
		t.end = end + 1
		if strings.HasSuffix(lines[end], "{") { // the error's members follow
			t.end += slices.Index(lines[t.end:], "}") + 1
		}
	} else {
		return nil
	}
	at, header := lastMatch(lines[from:t.end], nodeHeader)
	t.shownFrom = max(from, t.end-shownLines)
	if header == nil {
		return t
	}
	t.kind, t.shownFrom = header[1]+header[2], from+at
	body := lines[t.shownFrom:t.end]
	if _, code := lastMatch(body, nodeCode); code != nil && header[2] == "" {
		t.kind += " [" + code[1] + "]"
	}
	for _, line := range body {
		frame := nodeFrame.FindStringSubmatch(line)
		if frame == nil || strings.HasPrefix(frame[2], "node:") || strings.HasPrefix(frame[2], "internal/") {
			continue
		}
		t.frame = fileName(frame[2])
		if !nodeUnnamed.MatchString(frame[1]) {
			t.frame = frame[1] + " (" + t.frame + ")"
		} else if member := nodeMember.FindStringSubmatch(header[3]); member != nil {
			t.kind += " " + member[1] // nothing else tells the callbacks of a file apart
		}
		break
	}
	return t
}

var nodeLocation = regexp.MustCompile(`^(\S+\.[cm]?js):\d+$`)

// cutNodeTrace reads what is left if the line of source that Node prints first has filled the pipe.
func cutNodeTrace(lines []string) *trace {
	const smallestPipe = 4 << 10
	at, location := lastMatch(lines, nodeLocation)
	if location == nil || at != len(lines)-2 || len(lines[at+1]) < smallestPipe {
		return nil
	}
	return &trace{kind: "an uncaught exception", frame: fileName(location[1]), uncaught: true, shownFrom: at, end: len(lines)}
}

var (
	jvmUncaught  = regexp.MustCompile(`^Exception in thread ".*?" (?:[\w$]+\.)*([\w$]+)`)
	jvmLogged    = regexp.MustCompile(`^(?:Terminating due to )?(?:[\w$]+\.)+([\w$]*(?:Error|Exception))(?::|$)`)
	jvmCause     = regexp.MustCompile(`^Caused by: (?:[\w$]+\.)*([\w$]+)`)
	jvmFrame     = regexp.MustCompile(`^\tat (?:\S*/)?((?:[\w$]+\.)*)([\w$]+\.[\w$<>]+)\(`)
	jvmStandard  = regexp.MustCompile(`^(javax?|jdk|sun|com\.sun|kotlin|scala)\.`)
	jvmGenerated = regexp.MustCompile(`\$\d+|lambda\$`)
)

func jvmTrace(lines []string) *trace {
	at, header := lastMatch(lines, jvmUncaught)
	uncaught := header != nil
	if !uncaught {
		at, header = lastMatch(lines, jvmLogged)
	}
	if header == nil {
		return nil
	}
	t := &trace{kind: header[1], uncaught: uncaught, shownFrom: at, end: at + 1}
	inMessage, outer := true, ""
	for i := at + 1; i < len(lines); i++ {
		frame, cause := jvmFrame.FindStringSubmatch(lines[i]), jvmCause.FindStringSubmatch(lines[i])
		if cause != nil {
			t.kind, t.frame, outer, inMessage = cause[1], "", cmp.Or(t.frame, outer), true
		} else if !inMessage && !indented(lines[i]) {
			break
		}
		if frame != nil {
			t.end, inMessage = i+1, false
			if t.frame == "" && !jvmStandard.MatchString(frame[1]) {
				t.frame = jvmGenerated.ReplaceAllString(frame[2], "")
			}
		}
	}
	t.frame = cmp.Or(t.frame, outer)
	return t
}

var rustHeader = regexp.MustCompile(`^thread '.*'.* panicked at (?:'.*', )?(.+?):\d+:\d+`)

// rustTrace names the file, since Rust prints no stack unless it is asked to.
func rustTrace(lines []string) *trace {
	at, header := lastMatch(lines, rustHeader)
	if header == nil {
		return nil
	}
	return &trace{kind: "panic", frame: fileName(header[1]), uncaught: true, shownFrom: at, end: at + 1}
}
