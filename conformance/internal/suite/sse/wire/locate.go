package wire

import (
	"cmp"
	"encoding/json"
	"net"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// sessionURL stands at the start of a path for the URL that the answer to http.open has named.
const sessionURL = "{url}"

// GivesURL reports whether the answer to the request names the URL of a stream.
func (r Request) GivesURL() bool { return r.URL != "" || r.URLHeader != "" }

// Member returns the string or number at a dotted path in JSON; empty if there is none. A number in the path is an index.
func Member(data, path string) string {
	value := json.RawMessage(data)
	for path != "" {
		var object map[string]json.RawMessage
		var array []json.RawMessage
		_ = json.Unmarshal(value, &object) // no object, no member
		name, rest, _ := strings.Cut(path, ".")
		if object[path] != nil {
			name, rest = path, "" // a name may have dots of its own
		}
		if i, err := strconv.Atoi(name); err == nil && json.Unmarshal(value, &array) == nil && i >= 0 && i < len(array) {
			value = array[i]
		} else {
			value = object[name]
		}
		path = rest
	}
	var text string
	var number json.Number
	if json.Unmarshal(value, &text) != nil && json.Unmarshal(value, &number) == nil {
		return number.String()
	}
	return text
}

// value returns a header of the response if one is named, and else a member of its body.
func (r *Response) value(header, member string, body []byte) string {
	if header == "" {
		return Member(string(body), member)
	}
	value, _ := r.Field(header)
	return value
}

var defaultPorts = map[string]string{"http": "80", "https": "443"}

func origin(u *url.URL) string {
	return u.Scheme + "://" + strings.ToLower(u.Hostname()) + ":" + cmp.Or(u.Port(), defaultPorts[u.Scheme])
}

func isOrigin(text string) bool {
	u, err := url.Parse(text)
	return err == nil && defaultPorts[u.Scheme] != "" && u.Hostname() != "" && strings.TrimSuffix(text, "/") == u.Scheme+"://"+u.Host
}

var leadingOrigin = regexp.MustCompile(`^\w+://[^/?#]*`)

// Origin returns the scheme, host and port of a request whose path is a whole URL; empty for a request to the target.
func (r Request) Origin() string { return leadingOrigin.FindString(r.Path) }

// OnThisMachine resolves no name: what one stands for can change.
func OnThisMachine(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// MayContact reports whether requests may go to an origin that a profile names. The profile may be somebody else's.
func (w *T) MayContact(origin string) bool {
	own, _, _ := net.SplitHostPort(w.Target().Address)
	u, _ := url.Parse(origin) // the profile has been validated
	return u.Hostname() == own || OnThisMachine(u.Hostname()) || casecontext.LimitsOf(w.Context()).AllowRemote
}

// streamURL reads the URL from the answer to open. It has to be on the target's origin, since credentials are sent to it.
func (w *T) streamURL(open Request, answer *Stream) *url.URL {
	named := answer.Resp.value(open.URLHeader, open.URL, answer.Body)
	path, _, _ := strings.Cut(open.Path, "?")
	base := &url.URL{Scheme: w.Target().Scheme, Host: cmp.Or(open.header("Host"), w.host()), Path: path}
	u, err := base.Parse(named)
	if named == "" || err != nil {
		w.Blocked("prerequisite", "opening a session: expected a URL in %q, seen %s", cmp.Or(open.URLHeader, open.URL), answer.answerShape())
	}
	casecontext.EvidenceOf(w.Context()).Masker().Learn(mask.Find(u.String())...)
	if origin(u) != origin(base) {
		w.Blocked("prerequisite", "opening a session: the URL of its stream is not on the target's origin, %s, and Assay follows no other", origin(base))
	}
	return u
}

// located fills in the session's URL at the start of a path.
func (x *Session) located(path string) string {
	rest, relative := strings.CutPrefix(path, sessionURL)
	if !relative || x.url == nil {
		return path
	}
	rest, query, _ := strings.Cut(rest, "?")
	query = strings.Trim(strings.ReplaceAll(x.url.RawQuery, " ", "%20")+"&"+query, "&")
	return strings.TrimSuffix(cmp.Or(x.url.EscapedPath()+rest, "/")+"?"+query, "?")
}
