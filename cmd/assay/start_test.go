package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// fragileBroker is a program: the reference at the address of its first argument, which panics when a client sends its trap.
func fragileBroker() {
	inner, _, err := startBroker()
	l, listenErr := net.Listen("tcp", os.Args[1])
	if err != nil || listenErr != nil {
		panic(fmt.Sprint(err, listenErr))
	}
	// Like a port forwarder, it accepts connections before anything serves them.
	for ready := time.Now().Add(300 * time.Millisecond); ; {
		c, _ := l.Accept()
		if time.Now().Before(ready) {
			c.Close()
			continue
		}
		s, _ := net.Dial("tcp", inner)
		go func() {
			_, _ = io.Copy(c, s)
			c.Close()
		}()
		go func() {
			_, _ = io.Copy(s, io.TeeReader(c, trap(os.Args[2:])))
			s.Close()
		}()
	}
}

// loadingBroker is a program: the reference at the address of its first argument. For as long as the second says, it answers with an
// ERROR that has the third as its message.
func loadingBroker() {
	inner, _, err := startBroker()
	l, listenErr := net.Listen("tcp", os.Args[1])
	loading, parseErr := time.ParseDuration(os.Args[2])
	if err := errors.Join(err, listenErr, parseErr); err != nil {
		panic(err)
	}
	for ready := time.Now().Add(loading); ; {
		c, _ := l.Accept()
		go func() {
			defer c.Close()
			if time.Now().Before(ready) {
				_, _ = bufio.NewReader(c).ReadString(0)
				fmt.Fprintf(c, "ERROR\nmessage:%s\n\n\x00", os.Args[3])
				return
			}
			s, _ := net.Dial("tcp", inner)
			go func() {
				_, _ = io.Copy(s, c)
				s.Close()
			}()
			_, _ = io.Copy(c, s)
		}()
	}
}

func TestStartWaitsForABrokerThatIsLoading(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const one = "test stomp A --only **/connect/connected@1.2"
	for name, c := range map[string]struct {
		args, loads string
		status      int
		says        string
	}{
		"its store":       {one + " --passcode secret", "2s 'the store is loading'", 0, "No defects"},
		"its users":       {one + " --passcode secret", "1s 'authentication failed'", 0, "No defects"},
		"after a restart": {"stress stomp A --for 1s --restarts 1 --expect at-least-once --passcode secret", "2s 'the store is loading'", 1, "restarts: 1"},
		"for too long":    {one + " --passcode secret --start-timeout 3s", "1h 'the store is loading'", 2, "if it is still loading, raise --start-timeout"},
		"wrong login":     {one + " --passcode wrong", "0s none", 2, "are login, passcode and host of the profile right?"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address, began := freeAddress(t), time.Now()
			args := strings.Fields(strings.Replace(c.args, " A", " "+address, 1))
			status, text := command(t, append(args, "--login", "me", "--start", "loading-broker "+address+" "+c.loads, "-o", t.TempDir())...)
			if took := time.Since(began); status != c.status || !strings.Contains(text, c.says) || c.status == 2 && took >= conformance.DefaultLaunchTimeout {
				t.Errorf("exit %d after %v: %s", status, took, text)
			}
		})
	}
}

// A trap has the word that is fatal, and then those that make it harmless.
type trap []string

func (words trap) Write(p []byte) (int, error) {
	has := func(word string) bool { return bytes.Contains(p, []byte(word)) }
	if has(words[0]) && !slices.ContainsFunc(words[1:], has) {
		panic("cannot cope, logged in with " + os.Getenv("BROKER_TOKEN"))
	}
	return len(p), nil
}

func isOpen(address string) bool {
	c, err := net.Dial("tcp", address)
	if err == nil {
		c.Close()
	}
	return err == nil
}

// command runs assay in this process, and returns all that it prints.
func command(t *testing.T, args ...string) (status int, text string) {
	var out syncBuffer
	status = execute(t.Context(), args, streams{out: &out, err: &out})
	return status, out.String()
}

var login = []string{"--login", "me", "--passcode", "secret"}

func TestStartConfirmsACrashAndReplaysIt(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address, out := freeAddress(t), t.TempDir()
	start := "cd . && BROKER_TOKEN=CANARY-42 fragile-broker " + address + " ABORT"
	status, text := command(t, append([]string{
		"test", "stomp", address, "--start", start, "-o", out, "--format", everyFormat, "--only", "**/transaction/abort-drops@1.2",
	}, login...)...)
	if status != conformance.ExitBroken || !strings.Contains(text, "trap.Write after a") || strings.Contains(text, "unconfirmed") ||
		!strings.Contains(text, "| panic: cannot cope, logged in with *********") || isOpen(address) {
		t.Fatalf("exit %d, open %v: %s", status, isOpen(address), text)
	}
	if files := readAll(t, out); strings.Contains(text+files, "CANARY") {
		t.Errorf("the token of the command is in a report: %s", text)
	}

	replays, _ := filepath.Glob(filepath.Join(out, "replays", "*.json"))
	if status, text := command(t, "replay", replays[0]); status != conformance.ExitBroken || isOpen(address) {
		t.Errorf("own replay: exit %d: %s", status, text)
	}
	data, _ := os.ReadFile(replays[0])
	foreign := writeFile(t, strings.Replace(strings.Replace(string(data), `"origin"`, `"x"`, 1), `"start": "`, `"start": "touch `+filepath.Join(out, "ran")+";", 1))
	status, text = command(t, "replay", foreign)
	command(t, "replay", foreign, address)
	if _, err := os.Stat(filepath.Join(out, "ran")); status != conformance.ExitUsage || !strings.Contains(text, "--start 'touch") || err == nil {
		t.Errorf("foreign replay: exit %d, ran %v: %s", status, err == nil, text)
	}
}

func TestABrokerThatDiesOfTheProbeIsJudgedWithFramesThatItSurvives(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address := freeAddress(t)
	status, text := command(t, append([]string{
		"test", "stomp", address, "--start", "fragile-broker " + address + " SUBSCRIBE ack: UNSUBSCRIBE", "-o", t.TempDir(),
		"--only", "**/{subscribe/ack-defaults-to-auto,transaction/abort-drops}@1.2",
	}, login...)...)
	if status != conformance.ExitBroken || !strings.Contains(text, "trap.Write after a") || !strings.Contains(text, "Decided 2 of 2") {
		t.Errorf("exit %d: %s", status, text)
	}
}

func TestWhatAWatchSeesOfACrashIsThatCrash(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address, listen := freeAddress(t), freeAddress(t)
	client := `exec 3<>/dev/tcp/` + strings.Replace(listen, ":", "/", 1) + `
printf 'CONNECT\naccept-version:1.2\nhost:h\nlogin:me\npasscode:secret\n\n\0' >&3; read -r -d '' <&3; printf 'SEND\n\nfatal\0' >&3; cat <&3; sleep 0.5`
	status, text := command(t, "watch", "stomp", address, "--listen", listen, "--start", "fragile-broker "+address+" fatal", "-o", t.TempDir(), "--", "bash", "-c", client)
	if status != conformance.ExitBroken || !strings.Contains(text, "\nFAIL Crashes with panic") || strings.Contains(text, "\nFAIL Server: Closes") {
		t.Errorf("exit %d: %s", status, text)
	}
}

func TestStartInOtherCommands(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, c := range map[string]struct {
		args   string
		status int
		says   string
	}{
		"fuzz":   {"fuzz stomp A --for 1ms --only **/handshakes", 0, "No defects"},
		"init":   {"init stomp A", 0, `--start "${ASSAY_START:?}"`},
		"diff":   {"diff stomp ref A --only **/connect/connected@1.2", 0, "written"},
		"stress": {"stress stomp A --for 1s --restarts 1 --expect at-least-once", 1, "restarts: 1"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := freeAddress(t)
			args := strings.Fields(strings.Replace(c.args, " A", " "+address, 1))
			status, text := command(t, append(args, "--start", "assay serve stomp --listen "+address, "-o", filepath.Join(t.TempDir(), "out"))...)
			if status != c.status || !strings.Contains(text, c.says) || isOpen(address) {
				t.Errorf("exit %d, open %v: %s", status, isOpen(address), text)
			}
		})
	}
}

// The server is the child of a script, in a session of its own, and Assay gets no chance to end it after SIGKILL.
func TestStartedTargetEndsWithAssay(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for signal, wrapper := range map[os.Signal]string{os.Interrupt: "setsid -w", os.Kill: "env"} {
		address, dir := freeAddress(t), t.TempDir()
		if _, err := exec.LookPath("setsid"); err != nil {
			wrapper = "env"
		}
		start := fmt.Sprintf("%s assay serve stomp --listen %s; echo ended", wrapper, address)
		cmd := exec.CommandContext(t.Context(), "assay", "fuzz", "stomp", address, "--start", start, "-o", dir, "--only", "**/handshakes")
		var out syncBuffer
		cmd.Stdout, cmd.Stderr = &out, &out
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		eventually(t, func() bool { _, err := os.Stat(filepath.Join(dir, "result.jsonl")); return err == nil })
		_ = cmd.Process.Signal(signal)
		_ = cmd.Wait()
		eventually(t, func() bool { return !isOpen(address) })
		if signal == os.Interrupt && (!strings.Contains(out.String(), "interrupted") || strings.Contains(out.String(), "No defects")) {
			t.Error(out.String())
		}
	}
}

func eventually(t *testing.T, holds func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for tick := time.Tick(20 * time.Millisecond); !holds(); {
		select {
		case <-tick:
		case <-ctx.Done():
			t.Fatal("it did not happen within a minute")
		}
	}
}

func TestFailedCleanupIsOneSentence(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address, stop, err := startBroker()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	profile := "login: me\npasscode: secret\ndeadlines: {quiet: 20ms}\ndestinations:\n  queues:\n"
	for i := range 200 {
		profile += fmt.Sprintf("  - /queue/q%d\n", i)
	}
	p, err := loadProfile(writeFile(t, profile))
	suite, _ := findSuite("test", "stomp")
	target, _ := suite.ParseTarget(address)
	if err != nil {
		t.Fatal(err)
	}
	cleanup := suite.Cleanup
	suite.Cleanup = func(ctx context.Context, t *conformance.T) string {
		stop()
		return cleanup(ctx, t)
	}
	res, err := conformance.Run(t.Context(), suite, conformance.Config{Target: target, Profile: p, Selection: conformance.Selection{Only: []string{"**/send/*@1.2"}}})
	if err != nil || strings.Count(res.Footer.Remains, "could not be drained") != 1 {
		t.Errorf("%v: %s", err, res.Footer.Remains)
	}
}

func TestCompletionScriptsComplete(t *testing.T) {
	t.Parallel()
	script := `source <(assay completion bash); COMP_WORDS=(assay test delivery --lis); COMP_CWORD=3; _assay; printf '%s\n' "${COMPREPLY[@]}"`
	out, err := exec.CommandContext(t.Context(), "bash", "-c", script).Output()
	if err != nil || string(out) != "--list\n--listens\n" {
		t.Errorf("%v: %q", err, out)
	}
}
