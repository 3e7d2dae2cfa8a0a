package gauge

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// Series is the number of series on a Prometheus page. It grows if a server makes a label for each client and never deletes it.
const Series = "series of the metrics page"

func parsePrometheus(body []byte) (Reading, error) {
	text, types := plainPage(body)
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(text))
	if invalid, ok := errors.AsType[expfmt.ParseError](err); ok {
		// The parser's message quotes the page, which may be anything.
		return nil, fmt.Errorf("it is not JSON, and line %d is not in the text format of Prometheus or OpenMetrics", invalid.Line)
	} else if err != nil {
		return nil, err
	}
	r, lazy := Reading{}, false
	for metric := range families {
		lazy = lazy || isOfLazyRuntime(metric)
	}
	for metric, family := range families {
		for _, series := range family.GetMetric() {
			name, g := metric+labelsOf(series), Gauge{Meaning: Counter}
			switch kind := family.GetType(); {
			case kind == dto.MetricType_GAUGE:
				g = byName(name, true)
				g.Value = series.GetGauge().GetValue()
			case kind == dto.MetricType_UNTYPED && !isPartOfCounter(metric, types):
				g = byName(name, false)
				g.Value = series.GetUntyped().GetValue()
			}
			if g.Lazy = lazy; !math.IsNaN(g.Value) && !math.IsInf(g.Value, 0) {
				r[name] = g
			}
		}
	}
	if len(r) > 0 {
		r[Series] = Gauge{Value: float64(len(r)), Meaning: Held}
	}
	return r, nil
}

func labelsOf(series *dto.Metric) string {
	var labels []string
	for _, label := range series.GetLabel() {
		labels = append(labels, fmt.Sprintf("%s=%q", label.GetName(), label.GetValue()))
	}
	if labels == nil {
		return ""
	}
	slices.Sort(labels)
	return "{" + strings.Join(labels, ",") + "}"
}

func parseJSON(body []byte) (Reading, error) {
	var document any
	if err := json.Unmarshal(body, &document); err != nil {
		return nil, fmt.Errorf("it begins like JSON, and is none: %w", err)
	}
	r := Reading{}
	r.addJSON("", document)
	return r, nil
}

// maxPath bounds the name of a number in JSON. Every number below a key repeats it, so long keys could exhaust Assay's memory.
const maxPath = 300

// addJSON names each number by its path, as in memstats.HeapAlloc. The length of a list is a number too.
func (r Reading) addJSON(path string, value any) {
	if len(path) > maxPath {
		return
	}
	below := func(key any) string { return strings.TrimPrefix(fmt.Sprint(path, ".", key), ".") }
	switch value := value.(type) {
	case float64:
		g := byName(path, false)
		g.Value = value
		r[path] = g
	case map[string]any:
		for key, member := range value {
			r.addJSON(below(key), member)
		}
	case []any:
		r.addJSON(below("length"), float64(len(value)))
		for i, element := range value {
			r.addJSON(below(i), element)
		}
	}
}
