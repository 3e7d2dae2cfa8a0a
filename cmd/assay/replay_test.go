package main

import (
	"bytes"
	"encoding/json"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/impl/stomp/broker"
)

func said(t *testing.T, args ...string) (status int, text string) {
	t.Helper()
	var out syncBuffer
	return execute(t.Context(), args, streams{out: &out, err: &out}), out.String()
}

// inProject enters a new folder that holds p.yaml.
func inProject(t *testing.T, profile string) string {
	t.Helper()
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.WriteFile("p.yaml", []byte("deadlines: {quiet: 30ms, close: 100ms}\n"+profile), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestReplayNeedsNoFlagsAndNoFolder(t *testing.T) {
	s := guarded(t)
	s.Start()
	dir, target := inProject(t, ""), "ws://"+s.Listener.Addr().String()+"/ws/websocket"
	run := runFlags{Protocol: "stomp", Target: target, targetFlags: targetFlags{Profile: "p.yaml"}, commonFlags: commonFlags{Out: "out"}, Access: access{
		Header: []string{"Authorization: Bearer CANARYtoken"}, Origin: "https://app.example", Login: "me", Passcode: "CANARYpass",
	}}
	cfg, err := run.config(stomptest.Server())
	if err != nil {
		t.Fatal(err)
	}
	// The broker keeps every law, so the finding is made up.
	name, err := conformance.Replay{Type: "replay", Format: 1, Suite: "stomp", Case: greeted, Target: target, Profile: "p.yaml"}.Save(cfg, "x")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "out", name)
	t.Chdir(t.TempDir())
	if status, text := said(t, "replay", file, "--out", "here"); status != 0 || result(t, "here").Footer.Counts[conformance.Pass] != 1 {
		t.Errorf("exit %d: %s", status, text)
	}
	if data, _ := os.ReadFile(file); bytes.Contains(data, []byte("CANARY")) {
		t.Errorf("a secret is in %s", data)
	}
	if _, text := said(t, "replay", file, target); !strings.Contains(text, "401") ||
		!strings.Contains(text, "add: --profile p.yaml --header --origin --login --passcode") {
		t.Errorf("a target that is typed gets none of the credentials: %s", text)
	}
	if status, text := said(t, "test", "stomp", target, "--passcode", "***"); status != conformance.ExitUsage || !strings.Contains(text, "type the value") {
		t.Errorf("exit %d: %s", status, text)
	}
}

func TestReplayOfDiffPlaysOnBothBrokers(t *testing.T) {
	b, err := broker.New(broker.Config{})
	if err != nil {
		t.Fatal(err)
	}
	s := httptest.NewServer(b)
	t.Cleanup(func() { _ = b.Close(); s.Close() })
	target := "ws://" + s.Listener.Addr().String()
	dir := inProject(t, "queue: /topic/{name}\n")
	if err := os.WriteFile("q.yaml", []byte("deadlines: {quiet: 30ms, close: 100ms}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	var configs [2]conformance.Config
	for i, profile := range []string{"q.yaml", "p.yaml"} {
		if configs[i], err = (&runFlags{Target: target, targetFlags: targetFlags{Profile: profile}, commonFlags: commonFlags{Out: "out"}}).config(stomptest.Server()); err != nil {
			t.Fatal(err)
		}
	}
	file, err := saveDiffReplay(configs, "1.2", 1, stomptest.SessionDifference{Moves: json.RawMessage(`[{"op":"send"},{"op":"subscribe","mode":"auto"}]`)})
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if status, text := said(t, "replay", filepath.Join(dir, file)); status != 1 || !strings.Contains(text, "B: nothing is delivered") {
		t.Errorf("exit %d: %s", status, text)
	}
}

func TestStressReadsVersions(t *testing.T) {
	suite, err := stomptest.Stress(stomptest.StressOptions{For: 1})
	if err != nil {
		t.Fatal(err)
	}
	if keys := suite.Ignores(conformance.Profile{Versions: []string{"1.2"}}); keys != nil {
		t.Errorf("it is said to ignore %v", keys)
	}
}
