package wire

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// Redirects reports whether the answer sends a browser on, which its page does not notice.
func (st *Stream) Redirects() bool {
	location, _ := st.Resp.Field("Location")
	return location != "" && slices.Contains([]int{
		http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther, http.StatusTemporaryRedirect, http.StatusPermanentRedirect,
	}, st.Resp.Status)
}

// RedirectedPath returns the path and query to which the same request is to be sent next. It is empty for a redirect to another origin,
// which must not get the user's headers, and for one that changes the method.
func (st *Stream) RedirectedPath() string {
	if !st.Redirects() {
		return ""
	}
	method, rest, _ := strings.Cut(st.Request, " ")
	path, _, _ := strings.Cut(rest, " ")
	asked, err := url.ParseRequestURI(path)
	if err != nil || method != http.MethodGet && st.Resp.Status < http.StatusTemporaryRedirect {
		return ""
	}
	if target := st.T.Target().URL; target != nil {
		asked.Scheme, asked.Host = target.Scheme, target.Host
	}
	location, _ := st.Resp.Field("Location")
	next, err := asked.Parse(location)
	if err != nil || next.Scheme != asked.Scheme || next.Host != asked.Host {
		return ""
	}
	return next.RequestURI()
}
