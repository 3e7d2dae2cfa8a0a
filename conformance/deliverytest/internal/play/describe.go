package play

import (
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

var workerVerbs = map[string]string{
	"": "kill %s for good (SIGKILL)", Stop: "stop %s for good (SIGTERM)", Pause: "pause %s (SIGSTOP)", Cut: "cut the link of %s",
}

func (c *Crash) verb() string {
	if c.Process == Worker {
		return fmt.Sprintf(workerVerbs[c.How], workerName(c.victim()))
	}
	if c.PauseMS > 0 {
		return fmt.Sprintf("pause the broker for %v (SIGSTOP)", time.Duration(c.PauseMS)*time.Millisecond)
	}
	return "kill the " + c.Process + " (SIGKILL)"
}

var verbs = map[proxy.Kind]string{
	proxy.Cut: "cut %s", proxy.Swallow: "drop bytes on %s", proxy.Reset: "reset %s",
	proxy.StaleServer: "leave %s half-open at the server", proxy.StaleClient: "leave %s half-open at the client",
	proxy.Silent: "silence %s", proxy.LostAnswer: "cut %s",
}

// String describes s for a report.
func (s Schedule) String() string {
	var parts []string
	if s.Workers > 0 && s.WorkMS == 0 {
		parts = append(parts, fmt.Sprint(s.Workers, " workers"))
	} else if s.Workers > 0 {
		parts = append(parts, fmt.Sprintf("%d workers take %v for a message", s.Workers, time.Duration(s.WorkMS)*time.Millisecond))
	}
	if s.Bystander {
		parts = append(parts, fmt.Sprintf("send %d slowly, while other streams have their faults", s.Age))
	} else if s.Age > 0 {
		parts = append(parts, fmt.Sprintf("send %d, up to %d at a time", s.Age, AgeWindow))
	}
	for _, step := range s.Steps {
		link := LinkName(step.Link)
		if step.Crash != nil && step.Crash.Offline {
			parts = append(parts, "cut "+link+" and keep it down")
		}
		if len(step.Burst) > 0 {
			parts = append(parts, step.Burst.String())
		}
		if step.Crash != nil {
			parts = append(parts, step.Crash.describe(step, link))
		}
		if step.Hold != nil {
			parts = append(parts, step.Hold.String())
		}
		for f := step.Fault; f != nil; f, link = f.Then, "the reconnect" {
			parts = append(parts, f.describe(link, Way(step.Link, f.Back)))
		}
		if step.Fault != nil && len(step.Fault.After) > 0 {
			parts = append(parts, step.Fault.After.String()+" during the recovery")
		}
	}
	if last := len(s.Steps) - 1; last >= 0 && (s.Steps[last].Fault != nil || s.Steps[last].Crash != nil) {
		parts = append(parts, "send more")
	}
	if s.WatchMS > 0 {
		parts = append(parts, fmt.Sprint("wait up to ", time.Duration(s.WatchMS)*time.Millisecond))
	}
	return strings.Join(parts, "; ")
}

func (m Messages) String() string {
	padding := 0
	for _, n := range m {
		padding += n
	}
	if padding < 1000 {
		return fmt.Sprint("send ", len(m))
	}
	return fmt.Sprintf("send %d (%d KB)", len(m), padding/1000)
}

func (f *Fault) describe(link, way string) string {
	text := fmt.Sprintf(verbs[f.Kind]+" after byte %d %s", link, f.At, way)
	if f.Kind == proxy.LostAnswer {
		text = fmt.Sprintf("let request %d on %s arrive, and cut the link in place of its answer", f.At+1, link)
	}
	if f.Kind == proxy.Swallow {
		text += ", then cut it"
	}
	if f.OutageMS > 0 {
		text += fmt.Sprintf(", refuse connections for %v", time.Duration(f.OutageMS)*time.Millisecond)
	}
	if f.Hold != "" {
		text += ", hold the " + f.Hold + " of the reconnect's handshake"
	}
	if f.HoldMS > 0 {
		text += fmt.Sprint(" for ", time.Duration(f.HoldMS)*time.Millisecond)
	}
	if len(f.During) > 0 {
		text += ", " + f.During.String() + " meanwhile"
	}
	if f.HoldMS > 0 {
		text += ", and later reset all connections but the newest"
	}
	return text
}

func (c *Crash) describe(step Step, link string) string {
	text := c.verb()
	switch {
	case c.AfterAck:
		text += " right behind the last acknowledgement"
	case c.Work != nil:
		text = fmt.Sprintf("send as many again, and %s %d %% into its work on them", text, c.Work.Percent)
	case c.Offline:
	case c.Process == Worker && c.Recovering:
		text += " as it takes a message over"
	case c.Point != "" && c.Recovering:
		text += " while it waits at " + Quoted(c.Point)
	case c.Message == Dropped:
		text = fmt.Sprintf("drop bytes on %s from the first of these messages on, then %s", link, text)
	case c.Message == Passed:
		text = fmt.Sprintf("drop bytes on %s behind the first of these messages, then %s", link, text)
	case c.Process == Worker:
		text = "keep the workers busy; " + text + " while its handler runs"
	case c.Point != "":
		text = fmt.Sprintf("%s while it waits at %s with message %d of these", text, Quoted(c.Point), c.At+1)
	case step.Link != "":
		text = fmt.Sprintf("drop bytes on %s after byte %d %s, then %s", link, c.At, Way(step.Link, c.Back), text)
	case len(step.Burst) > 0:
		text = fmt.Sprintf("%d ms later %s", c.LeadMS, text)
	}
	if c.Recovering {
		text = "during the recovery, " + text
	}
	if len(c.During) > 0 && c.Process != Sender {
		text += ", " + c.During.String() + " meanwhile"
	}
	if c.Idle {
		text += "; send nothing while a message is owed"
	}
	return text
}
