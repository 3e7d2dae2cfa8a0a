package sweep

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

// databaseFaults leave out those that wait for a reconnect, since a pool dials only when it next has work.
var databaseFaults = []linkFault{
	{"lost-answer", "is cut in place of each answer, such as that to a COMMIT", func(w *sweep, link string) []series {
		w.thorough = true
		s := series{name: "answer lost, by the answers that pass before", schedule: func(passed int) play.Schedule {
			return broken(link, play.Fault{Kind: proxy.LostAnswer, Back: true, At: passed}, false)
		}}
		s.offsets = answerOrder(max(1, w.measured.Answers[link]), w.measured.CommitAnswers[link])
		return []series{s}
	}},
	{"cut", "is cut, drops bytes or is reset", func(w *sweep, link string) []series {
		return slices.Concat(w.bothWays(link, "cut", play.Fault{}, ofRecovery), w.bothWays(link, "bytes dropped", play.Fault{Kind: proxy.Swallow}, several),
			w.bothWays(link, "reset", play.Fault{Kind: proxy.Reset}, several))
	}},
	{"outage", "is half-open, or refuses connections for some seconds", func(w *sweep, link string) []series {
		return append(w.halfOpens(link), w.longOutages(link)...)
	}},
}

func databaseCases() (cases []conformance.Case) {
	for _, link := range []string{play.DatabaseOf(play.Sender), play.DatabaseOf(play.Receiver)} {
		for _, f := range databaseFaults {
			c := newCase(fmt.Sprintf("delivery/%s/%s", link, f.id), play.LinkName(link)+" "+f.title, kind{database: true}, f.on(link))
			c.Needs.Options = []string{link}
			cases = append(cases, c)
		}
	}
	return cases
}
