package mask

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/corpus"
)

var (
	pythonQuoting = strings.NewReplacer(`\`, `\\`, `'`, `\'`)
	// uriComponent turns Go's escaping of a query into that of JavaScript.
	uriComponent = strings.NewReplacer("+", "%20", "%21", "!", "%27", "'", "%28", "(", "%29", ")", "%2A", "*")
)

func needsQuoting(r rune) bool { return r < ' ' || r > '~' || strings.ContainsRune(`"\<>&`, r) }

// encodings returns how a secret may be spelled by a target, and by Assay quoting the target.
func encodings(s string) []string {
	all := []string{
		s, strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, ":", `\c`).Replace(s), strings.ReplaceAll(s, "/", `\/`),
		url.QueryEscape(s), url.PathEscape(s), strings.ReplaceAll(url.QueryEscape(s), "+", "%20"), html.EscapeString(s),
		fmt.Sprintf("%x", s), fmt.Sprintf("%X", s), fmt.Sprintf("% x", s), fmt.Sprintf("% X", s),
		strings.ReplaceAll(s, "'", `'\''`), pythonQuoting.Replace(s), uriComponent.Replace(url.QueryEscape(s)),
	}
	for _, alphabet := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		all = append(all, alphabet.EncodeToString([]byte(s)))
		// Inside a longer text the secret has one of three alignments, and shares its outer digits with its neighbours.
		for shift := 0; shift < 3 && len(s) > 1; shift++ {
			digits := alphabet.EncodeToString(append(make([]byte, shift), s...))
			all = append(all, digits[(shift*8+5)/6:(shift+len(s))*8/6])
		}
	}
	inner := func(quoted string) string { return quoted[1 : len(quoted)-1] }
	for range 2 {
		for _, form := range all {
			if !strings.ContainsFunc(form, needsQuoting) && strings.TrimSpace(form) == form {
				continue
			}
			asJSON, _ := json.Marshal(form) // a string always can be
			all = append(all, corpus.Quote([]byte(form)), inner(strconv.Quote(form)), inner(strconv.QuoteToASCII(form)), inner(string(asJSON)))
		}
		slices.Sort(all)
		all = slices.Compact(all)
	}
	return all
}
