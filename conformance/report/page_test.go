package report_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
)

// The page holds what a target said as text only: no tag, attribute or script comes of it, and the data blocks are
// whole JSON.
func TestPageHoldsHostileTextAsText(t *testing.T) {
	out := write(t, "html", hostile(), mixed("Alpha"))
	if n := strings.Count(strings.ToLower(out), "<script"); n != 4 {
		t.Errorf("%d script elements, want the law data, two blocks of cases and our script", n)
	}
	body := regexp.MustCompile(`(?s)<script type="application/json".*?</script>`).ReplaceAllString(out, "")
	for _, bad := range []string{"<img", "<!--", "onerror=alert(1)>\"", "href=\"javascript", "http://", "https://", "@import", "url("} {
		if bad == "http://" {
			body = strings.ReplaceAll(body, "![y](http://x.test/z)", "") // as text
		}
		if strings.Contains(body, bad) {
			t.Errorf("the page holds %q", bad)
		}
	}
	for _, block := range regexp.MustCompile(`(?s)<script type="application/json"[^>]*>(.*?)</script>`).FindAllStringSubmatch(out, -1) {
		if !json.Valid([]byte(block[1])) {
			t.Error("a data block is no JSON")
		}
		if strings.ContainsAny(block[1], "<>&\u2028\u2029") {
			t.Error("a data block holds a character that could end it")
		}
	}
	if !strings.Contains(out, "default-src &#39;none&#39;; script-src &#39;sha256-") {
		t.Error("the policy is missing")
	}
}
