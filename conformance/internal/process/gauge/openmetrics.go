package gauge

import (
	"cmp"
	"regexp"
	"strings"
)

// The parser of Prometheus' text format also reads OpenMetrics, once the lines have lost what Assay has no use for. The same library's
// parser of OpenMetrics refuses the types info and stateset, and needs half a minute for a page of 2,000 series.

// sample matches a series with its value. What follows is a timestamp or an exemplar.
var sample = regexp.MustCompile(`^\s*[^\s{]*\s*(?:\{(?:[^"}]|"(?:[^"\\]|\\.)*")*\}\s*|\s)\S+`)

// textTypes has the nearest type of the text format for each that only OpenMetrics has. A state or a version is no amount, so it is
// never judged, as a counter is not.
var textTypes = map[string]string{"unknown": "untyped", "gaugehistogram": "untyped", "info": "counter", "stateset": "counter"}

// plainPage returns a page in the text format, line for line, and the types that it declares. Of its comments it keeps only the first
// TYPE of each metric: Prometheus itself takes a page that repeats them, and the parser does not.
func plainPage(page []byte) (text string, types map[string]string) {
	var plain strings.Builder
	types = map[string]string{}
	for line := range strings.Lines(string(page)) {
		line = strings.TrimSpace(line)
		switch words := strings.Fields(line); {
		case !strings.HasPrefix(line, "#"):
			plain.WriteString(cmp.Or(sample.FindString(line), line))
		case len(words) > 3 && words[1] == "TYPE":
			metric, kind := strings.Join(words[2:len(words)-1], " "), words[len(words)-1]
			if _, repeated := types[metric]; !repeated {
				types[metric] = cmp.Or(textTypes[kind], kind)
				plain.WriteString("# TYPE " + metric + " " + types[metric])
			}
		}
		plain.WriteByte('\n')
	}
	return plain.String(), types
}

// isPartOfCounter reports whether a series without a type of its own belongs to a metric that is no gauge. OpenMetrics declares the
// type of requests_total and requests_created under the name requests.
func isPartOfCounter(series string, types map[string]string) bool {
	for _, suffix := range []string{"_total", "_created", "_info"} {
		if metric, has := strings.CutSuffix(series, suffix); has {
			return types[metric] == "counter" || types[metric] == "summary" || types[metric] == "histogram"
		}
	}
	return false
}
