package main

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/spec/testtier"
)

// watched returns the folder of a watch of one client, which sends the frames and leaves.
func watched(t *testing.T, frames ...string) string {
	t.Helper()
	address, stop, err := startBroker()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	target, _ := conformance.ParseTarget("tcp://" + address)
	out := t.TempDir()
	_, err = conformance.Watch(t.Context(), stomptest.Watcher(), conformance.Config{Target: target, Out: out}, conformance.WatchOptions{
		During: func(_ context.Context, address string) error {
			c, err := net.Dial("tcp", address)
			if err != nil {
				return err
			}
			defer c.Close()
			answers := bufio.NewReader(c)
			fmt.Fprint(c, "CONNECT\naccept-version:1.2\nhost:h\nlogin:me\npasscode:secret\n\n\x00")
			answer, err := answers.ReadString(0)
			fmt.Fprint(c, strings.Join(frames, "\x00"), "\x00DISCONNECT\nreceipt:bye\n\n\x00")
			for err == nil && !strings.Contains(answer, "receipt-id:bye") {
				answer, err = answers.ReadString(0)
			}
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestAWatchedApplicationIsToldWhatBreaks(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	only := []string{"--only", "feature/{version-*,binary-body,selector-*/*,browsing/*,queues/*,receipt-disconnect/*}", "--only", "limit/header-value"}
	plain := watched(t, "SUBSCRIBE\nid:1\ndestination:/queue/payroll\nbrowser:false\n\n", "SEND\ndestination:/queue/payroll\ntenant:acme\ncontent-length:2\n\n\xff\xfe")
	status, text := command(t, append([]string{"features", "stomp", "ref", "--app", plain, "-o", t.TempDir()}, only...)...)
	if status != conformance.ExitHeld || !strings.Contains(text, ", the estimate finds no difference") || strings.Contains(text, "nothing breaks") || !strings.Contains(text, "own: SEND tenant.") {
		t.Errorf("exit %d: %s", status, text)
	}
	demanding := watched(t, "SUBSCRIBE\nid:1\ndestination:/queue/payroll\nselector:salary > 90000\n\n")
	status, text = command(t, append([]string{"features", "stomp", "ref", "--app", plain, "--app", demanding, "-o", t.TempDir()}, only...)...)
	if status != conformance.ExitBroken || !strings.Contains(text, "1 thing may break\n  risk   Selectors that compare numbers") {
		t.Errorf("exit %d: %s", status, text)
	}
	for _, dir := range []string{plain, demanding} {
		data, _ := os.ReadFile(filepath.Join(dir, resultFile))
		header, _, _ := strings.Cut(string(data), "\n")
		for _, value := range []string{"payroll", "acme", "salary", "90000", "secret"} {
			if strings.Contains(header, value) {
				t.Errorf("%s is in %s", value, header)
			}
		}
	}
	if status, text = command(t, "features", "stomp", "ref", "--app", plain, "-o", plain); status != conformance.ExitUsage {
		t.Errorf("the watch's result may be replaced: exit %d: %s", status, text)
	}
}
