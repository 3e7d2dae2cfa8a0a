package cases

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// variedGenerator plays the cases one at a time, since all share the server's stream.
func variedGenerator(cases []conformance.Case) conformance.Case {
	v := vary.Cases{Group: "sse/server/varied", Law: judge.LawDelivery, AtOnce: 1}
	for _, a := range []vary.Amount{check.EarlierEvents, check.EarlierStreams, check.OlderLeaves, check.YoungerLeaves, check.MarkerPadding, check.EarlierData} {
		v.Dimensions = append(v.Dimensions, a.Dimension())
	}
	// The others measure time, move megabytes, or never call subscribe.
	groups := []string{"delivery", "resume", "data", "crossed"}
	for _, c := range cases {
		if slices.Contains(groups, strings.Split(c.ID, "/")[2]) && !strings.HasSuffix(c.ID, "/buffer-size") {
			c.Alone = false // the generator is
			v.All = append(v.All, c)
		}
	}
	g := v.Generator()
	g.Alone, g.Needs.Options = true, []string{feed.HasPublish}
	return g
}
