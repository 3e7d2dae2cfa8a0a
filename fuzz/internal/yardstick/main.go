// Command yardstick measures how many mechanical mutants of the reference STOMP broker builds of assay catch. Each argument is such a
// build. See docs/performance.md.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"
)

var (
	open     = flag.Bool("open", false, "take the half that checks may be written for, not the frozen one")
	sample   = flag.Int("sample", 1000, "the most mutants to take")
	skip     = flag.Int("skip", 0, "how many mutants to leave out first, such as those that have been read")
	match    = flag.String("match", "", "take only the mutants whose place and change match this regular expression")
	keep     = flag.String("keep", "", "a folder in which to keep each mutant with its reports")
	parallel = flag.Int("parallel", 2, "how many mutants run at a time")
	fuzzFor  = flag.Duration("for", 30*time.Second, "how long a mutant that passes test is fuzzed")
)

func main() {
	if flag.Parse(); flag.NArg() == 0 || *parallel < 1 || *sample < 1 || *skip < 0 {
		log.Fatal("usage: yardstick [flags] ASSAY...")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := measure(ctx, flag.Args())
	if stop(); err != nil {
		log.Fatal(err)
	}
}

func measure(ctx context.Context, builds []string) error {
	all, err := mutantsIn("impl/stomp/broker", "impl/stomp/broker/hub")
	if err != nil {
		return err
	}
	half := slices.DeleteFunc(slices.Clone(all), func(m mutant) bool { return m.frozen() == *open })
	wanted, err := regexp.Compile(*match)
	if err != nil {
		return fmt.Errorf("-match: %w", err)
	}
	chosen := half[min(len(half), *skip):min(len(half), *skip+*sample)]
	chosen = slices.DeleteFunc(slices.Clone(chosen), func(m mutant) bool { return !wanted.MatchString(m.String()) })
	fmt.Printf("%d mutants, %d in this half, %d taken\n", len(all), len(half), len(chosen))
	// A build that accuses the broker as it is would catch every mutant.
	control, err := try(ctx, nil, builds)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(control, func(o outcome) bool { return o != survived }) {
		return fmt.Errorf("the broker without a mutation is not green: %v", control)
	}
	counts := make([]map[outcome]int, len(builds))
	for i := range counts {
		counts[i] = map[outcome]int{}
	}
	var wg sync.WaitGroup
	var mu sync.Mutex
	slots := make(chan struct{}, *parallel)
	for _, m := range chosen {
		if slots <- struct{}{}; ctx.Err() != nil {
			break
		}
		wg.Go(func() {
			defer func() { <-slots }()
			outcomes, failure := try(ctx, &m, builds)
			mu.Lock()
			defer mu.Unlock()
			if ctx.Err() != nil {
				return
			}
			if failure != nil {
				err = failure
			}
			fmt.Printf("%s: %q\n", m, outcomes)
			for i, o := range outcomes {
				counts[i][o]++
			}
		})
	}
	wg.Wait()
	for i, name := range builds {
		fmt.Printf("%s: %v\n", name, counts[i])
	}
	return err
}

// try builds a broker, and returns what each build of assay makes of it; nothing if the mutant does not compile.
func try(ctx context.Context, m *mutant, builds []string) (outcomes []outcome, err error) {
	dir, err := os.MkdirTemp(*keep, "assay-yardstick-")
	if err != nil {
		return nil, err
	}
	if *keep == "" {
		defer func() { _ = os.RemoveAll(dir) }()
	}
	overlay, err := writeOverlay(dir, m)
	if err != nil {
		return nil, err
	}
	broker := filepath.Join(dir, "broker")
	if said, err := exec.CommandContext(ctx, "go", "build", "-overlay", overlay, "-o", broker, "./fuzz/internal/yardstick/broker").CombinedOutput(); err != nil {
		if m == nil {
			return nil, fmt.Errorf("build the broker: %w\n%s", err, said)
		}
		return nil, nil
	}
	for _, assay := range builds {
		o, err := judge(ctx, assay, broker)
		if err != nil {
			return nil, err
		}
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

func writeOverlay(dir string, m *mutant) (file string, err error) {
	replace := map[string]string{}
	if m != nil {
		source, err := m.source()
		if err != nil {
			return "", err
		}
		replace[m.at.Filename] = filepath.Join(dir, "mutant.go")
		if err := os.WriteFile(replace[m.at.Filename], source, 0o600); err != nil {
			return "", err
		}
	}
	data, _ := json.Marshal(map[string]any{"Replace": replace}) // only strings
	file = filepath.Join(dir, "overlay.json")
	return file, os.WriteFile(file, data, 0o600)
}
