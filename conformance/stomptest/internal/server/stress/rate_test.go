package stress

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
	stomp "github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/spec/testtier"
)

const rateFor = 2 * time.Second

// bareBatch sends the n-th batch: of ten, one is committed, one aborted, and the others have a receipt for each message.
func bareBatch(ctx context.Context, c *stomp.Client, m stomp.Message, n int) (err error) {
	if n%10 > 1 {
		var pending [batch]*stomp.Pending
		for i := 0; i < batch && err == nil; i++ {
			pending[i], err = c.SendAsync(ctx, m)
		}
		for i := 0; i < batch && err == nil; i++ {
			err = pending[i].Wait(ctx)
		}
		return err
	}
	tx, err := c.Begin(ctx)
	for i := 0; i < batch && err == nil; i++ {
		err = tx.Send(ctx, m)
	}
	if err != nil {
		return err
	} else if n%10 == 0 {
		return tx.Abort(ctx)
	}
	return tx.Commit(ctx)
}

// bareCount runs the workload with the reference client, without accounting, and returns how many messages arrived.
func bareCount(b *testing.B) float64 {
	ref, err := reference.Start(b.Context())
	if err != nil {
		b.Fatal(err)
	}
	defer ref.Stop()
	ctx, cancel := context.WithTimeout(b.Context(), rateFor)
	defer cancel()
	var wg sync.WaitGroup
	var received atomic.Int64
	connect := func(work func(*stomp.Client) error) {
		wg.Go(func() {
			c, err := stomp.Dial(ctx, "tcp://"+ref.Address, stomp.Config{Login: "assay", Passcode: "passcode", PlainLogin: true})
			if err == nil {
				defer c.Close()
				err = work(c)
			}
			if end, _ := ctx.Deadline(); time.Now().Before(end) {
				b.Error(err)
			}
		})
	}
	for _, queue := range []string{"/queue/a", "/queue/b"} {
		var taken atomic.Int64
		ahead := make(chan struct{}, 2*window/batch)
		for range 2 {
			connect(func(c *stomp.Client) (err error) {
				for n := 0; err == nil && ctx.Err() == nil; n++ {
					err = bareBatch(ctx, c, stomp.Message{Destination: queue, Body: make([]byte, 42)}, n)
					if n%10 != 0 {
						select {
						case ahead <- struct{}{}:
						case <-ctx.Done():
						}
					}
				}
				return err
			})
			connect(func(c *stomp.Client) error {
				sub, err := c.Subscribe(ctx, queue, stomp.SubscribeOptions{Ack: stomp.AckIndividual})
				for err == nil {
					var d *stomp.Delivery
					if d, err = sub.Next(ctx); err != nil {
						break
					}
					err = d.Ack(ctx)
					if taken.Add(1)%batch == 0 {
						received.Add(batch)
						select {
						case <-ahead:
						case <-ctx.Done():
						}
					}
				}
				return err
			})
		}
	}
	wg.Wait()
	return float64(received.Load())
}

// BenchmarkRate compares the message rate of a stress run with that of a bare client. Run it with -benchtime=5x or more.
func BenchmarkRate(b *testing.B) {
	const goal = 0.7
	var total float64
	var ratios []float64
	for b.Loop() {
		bare := bareCount(b)
		res, err := conformance.Run(b.Context(), server.Suite().WithCases(Case(Options{For: rateFor}, nil)), conformance.Config{Target: suitetest.Target(b, "ref")})
		if err != nil {
			b.Fatal(err)
		}
		var ours, from float64
		for _, s := range res.Cases[0].Timeline {
			ours, from = ours+s.Rate*(s.Seconds-from), s.Seconds
		}
		total, ratios = total+ours, append(ratios, ours/bare)
	}
	b.ReportMetric(total/rateFor.Seconds()/float64(b.N), "msg/s")
	ratio := testtier.NewEstimate(ratios)
	b.ReportMetric(ratio.Median, "x-bare-client")
	b.Logf("%v of the bare client's rate", ratio)
	if ratio.Below(goal) {
		b.Errorf("the whole interval is below the goal of %v", goal)
	}
}
