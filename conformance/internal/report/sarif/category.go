package sarif

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/report/view"
)

// sarifCategory names the series of uploads that a run belongs to. An upload closes each alert of its category that it lacks, so runs
// that test different things need different categories. A category holds neither the target's version nor its port: alerts of a category
// that gets no more uploads stay open for ever.
func sarifCategory(m *view.Matrix, t *view.Target) string {
	twins := slices.DeleteFunc(slices.Clone(m.Targets), func(o *view.Target) bool { return series(o) != series(t) })
	if i := slices.Index(twins, t); i > 0 {
		return fmt.Sprintf("%s-%d/", series(t), i+1)
	}
	return series(t) + "/"
}

func series(t *view.Target) string {
	scheme, _, _ := strings.Cut(t.Header.Target, ":")
	product := t.Header.Software[:strings.IndexAny(t.Header.Software+"/", "/ 0123456789")]
	return path.Join("assay", t.Header.Suite, cmp.Or(t.Header.Profile, product), scheme+endpoint(t.Header.Target), scope(t))
}

// endpoint tells the streams of one server apart. It is a hash, since a path may hold a token.
func endpoint(target string) string {
	u, err := url.Parse(target)
	if err != nil || u.Host == "" || strings.Trim(u.Path, "/") == "" {
		return ""
	}
	return "-" + digest(u.Path)
}

// scope says what the runs of a target have tested. It is empty for all cases of assay test.
func scope(t *view.Target) string {
	var all []string
	for _, c := range t.Coverage() {
		words := []string{c.Activity}
		if c.Selection != nil {
			words = append(words, "cases", digest(c.Selection...))
		}
		if c.Shards != nil {
			words = append(words, "shard", strings.Trim(fmt.Sprint(c.Shards), "[]"), "of", fmt.Sprint(c.ShardCount))
		}
		all = append(all, strings.ReplaceAll(strings.Join(words, " "), " ", "-"))
	}
	if slices.Equal(all, []string{view.Testing}) {
		return ""
	}
	return strings.Join(slices.Sorted(slices.Values(all)), "+")
}

func digest(texts ...string) string {
	return fmt.Sprintf("%.4x", sha256.Sum256([]byte(strings.Join(texts, "\x00"))))
}
