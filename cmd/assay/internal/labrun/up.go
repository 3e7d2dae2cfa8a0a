package labrun

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance/lab"
)

// Up starts brokers, prints their endpoints and keeps them running until ctx ends.
func Up(ctx context.Context, names []string, stdout, stderr io.Writer) error {
	choices, err := choose(ctx, names, func(err error) { fmt.Fprintln(stderr, "assay:", err) })
	if err != nil {
		return err
	}
	var started []*lab.Running
	defer func() {
		for _, r := range started {
			stopBroker(r, stderr)
		}
	}()
	for _, ch := range choices {
		if ch.Client != nil {
			continue // nothing to keep up: a client lives as long as one experiment
		}
		r, err := ch.Broker.Start(ctx, lab.Options{})
		if err != nil {
			return err
		}
		started = append(started, r)
		for _, e := range r.Targets {
			target := e.URL
			if e.Upstream != "" {
				target += " --listen " + e.Upstream
			}
			fmt.Fprintf(stdout, "%s %s\t%s\t%s\n", r.Name, r.Version, e.Transport, target)
		}
	}
	if len(started) == 0 {
		return exit.Usage(errors.New("nothing of this is a broker: a client lives as long as one experiment"))
	}
	mark, err := markUp()
	if err != nil {
		return err
	}
	defer os.Remove(mark)
	fmt.Fprintln(stderr, "assay: up; interrupt, or run \"assay lab down\", to end")
	ended := make([]<-chan struct{}, len(started))
	for i, r := range started {
		ended[i] = r.Done()
	}
	return watch(ctx, ended, func(i int) {
		fmt.Fprintf(stderr, "assay: %s ended by itself; log %s\n", started[i].Name, started[i].LogPath)
	})
}

// watch calls tell for each channel that is closed, and returns when ctx has ended or, with an error, when all are closed.
func watch(ctx context.Context, ended []<-chan struct{}, tell func(i int)) error {
	which := make(chan int)
	ctx, cancel := context.WithCancel(ctx)
	var wait sync.WaitGroup
	defer wait.Wait()
	defer cancel()
	for i, done := range ended {
		wait.Go(func() {
			select {
			case <-done:
			case <-ctx.Done():
				return
			}
			select {
			case which <- i:
			case <-ctx.Done():
			}
		})
	}
	for range ended {
		select {
		case i := <-which:
			tell(i)
		case <-ctx.Done():
			return nil
		}
	}
	return errors.New("every broker has ended by itself")
}

func stopBroker(r *lab.Running, stderr io.Writer) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := r.Stop(ctx); err != nil {
		fmt.Fprintf(stderr, "assay: %s: %v\n", r.Name, err)
	}
}
