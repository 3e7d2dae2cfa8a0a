package application_test

import (
	"context"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/spec/testtier"
)

var labBrokers = []string{"activemq-classic", "rabbitmq4", "artemis"}

const classic, rabbit, artemis = 0, 1, 2

func startLab(t *testing.T) (all []conformance.Config) {
	if os.Getenv("ASSAY_LAB") == "" {
		t.Skip("needs the lab's brokers: set ASSAY_LAB=1 after make lab-install P=stomp")
	}
	for _, name := range labBrokers {
		b, err := lab.Find(name)
		if err != nil {
			t.Fatal(err)
		}
		running, err := b.Start(t.Context(), lab.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = running.Stop(context.Background()) })
		var cfg conformance.Config
		if cfg.Target, err = conformance.ParseTarget(running.Targets[0].URL); err != nil {
			t.Fatal(err)
		}
		if cfg.Profile, err = b.Profile(); err != nil {
			t.Fatal(err)
		}
		section := conformance.SectionOf[traits.Section](cfg.Profile)
		section.Host = "/" // an application sends the same to each broker
		cfg.Profile.Sections = []conformance.Section{section}
		all = append(all, cfg)
	}
	return all
}

// Each application is recorded on one broker and really run on the others. A play has to differ exactly where the run does.
func TestLabMoves(t *testing.T) {
	brokers := startLab(t)
	maxLength := []string{"x-max-length", "1"}
	for name, m := range map[string]struct {
		origin int
		app    app
	}{
		"slashes":            {classic, listens("/topic/chat/room", nil, nil)},
		"prefetch with auto": {classic, listens("/queue/jobs", []string{"ack", "auto", "activemq.prefetchSize", "1"}, times(5)...)},
		"selector":           {classic, listens("/queue/jobs", []string{"selector", "JMSPriority > 4"}, []string{"priority", "1"}, []string{"priority", "9"})},
		"NACK":               {rabbit, retries},
		"length":             {rabbit, comesLate(0, maxLength, times(3, maxLength...)...)},
		"broadcast":          {artemis, broadcasts("topic.news")},
		"durable queue":      {rabbit, listens("/queue/jobs", []string{"durable", "true"}, []string{"durable", "true"})},
		"durable topic":      {rabbit, resumes("durable", "true", "auto-delete", "false")},
		"subscription name":  {classic, resumes("activemq.subscriptionName", "audit")},
		"expiry":             {rabbit, comesLate(time.Second, nil, []string{"expiration", "300"}, nil)},
	} {
		t.Run(name, func(t *testing.T) {
			want, dir := record(t.Context(), t, brokers[m.origin], m.app)
			began := time.Now()
			played := play(t.Context(), t, dir, brokers...)
			t.Logf("the answer took %v", time.Since(began).Round(100*time.Millisecond))
			for i, p := range played {
				if got, _ := record(t.Context(), t, brokers[i], m.app); holdsAsPlayed(p) != (got == want) || p.Unplayed != nil {
					t.Errorf("on %s the application has seen %q for %q, and the play: %+v", labBrokers[i], got, want, p)
				}
			}
		})
	}
}

func TestLabGeneratedApplicationsHoldWhereTheyWereRecorded(t *testing.T) {
	brokers := startLab(t)
	for seed := range testtier.Seeds(30, 300) {
		origin := seed % uint64(len(brokers))
		_, dir := record(t.Context(), t, brokers[origin], generated(rand.New(rand.NewPCG(seed, 0)), []string{"/topic/news", "/topic/news", "topic.news"}[origin]))
		switch p := play(t.Context(), t, dir, brokers[origin])[0]; {
		case labBrokers[origin] == "rabbitmq4" && dropsTopicSenderAtTimes(p):
			t.Logf("seed %d meets a known defect: %s", seed, p.Differences[0].Headline)
		case !holds(p):
			t.Errorf("seed %d on %s: %+v\n%s", seed, labBrokers[origin], p, filesIn(dir))
		}
	}
}

// dropsTopicSenderAtTimes reports whether the only difference is a race of RabbitMQ that lab/reports/findings.md lists: it ends the
// connection of a sender to a topic whose subscriber is leaving. In a transaction that happens at the COMMIT.
func dropsTopicSenderAtTimes(p result.Played) bool {
	if len(p.Differences) != 1 {
		return false
	}
	d := p.Differences[0]
	return topicSenderDropped.MatchString(d.Headline) ||
		d.Headline == "Closes the connection after COMMIT in some sessions" && slices.ContainsFunc(d.Steps, stagedForTopic.MatchString)
}

var (
	topicSenderDropped = regexp.MustCompile(`^Closes the connection after a SEND to /topic/\S+ in some sessions$`)
	stagedForTopic     = regexp.MustCompile(`> SEND destination:/topic/.* transaction:`)
)
