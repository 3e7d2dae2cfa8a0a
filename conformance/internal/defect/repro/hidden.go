package repro

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// IsHidden reports whether the name stands for a part of a request that reports hide, such as a token in a path.
func (n Name) IsHidden() bool { return n.Variable != "" && n.Text == "" }

var wordBefore = regexp.MustCompile(`([A-Za-z][A-Za-z0-9]*)[^A-Za-z0-9]*$`)

// Hiding returns the program with variables for parts of what it sends. find returns where a text has such parts, in order. A variable
// is named by the word before its first use, as in HTTP_AFTER_HOOKS for /hooks/TOKEN.
func (r *Repro) Hiding(find func(raw string) [][2]int) *Repro {
	out, tokens := *r, map[string]string{}
	out.Names, out.Steps = slices.Clone(r.Names), slices.Clone(r.Steps)
	hide := func(text *Text) {
		raw, shown, end := text.Raw(), "", 0
		for _, span := range find(raw) {
			part := raw[span[0]:span[1]]
			if shown += raw[end:span[0]]; tokens[part] == "" {
				tokens[part] = out.addHidden(shown)
			}
			shown, end = shown+"{"+tokens[part]+"}", span[1]
		}
		if end > 0 {
			*text = TextOf(shown + raw[end:])
		}
	}
	for i, step := range out.Steps {
		if step.Do == Send {
			hide(&out.Steps[i].Text)
		}
	}
	if r.Feed != nil {
		out.Feed = new(*r.Feed)
		out.Feed.Clients = slices.Clone(r.Feed.Clients)
		for i := range out.Feed.Clients {
			c := &out.Feed.Clients[i]
			for _, text := range []*Text{&c.Open, &c.Init, &c.Stream, &c.Resume, &c.Publish} {
				hide(text)
			}
		}
	}
	if len(tokens) == 0 {
		return r
	}
	out.placeInAddress(tokens, find)
	out.CopyOf = cmp.Or(r.CopyOf, r)
	return &out
}

// placeInAddress sets [Name.In]. tokens has those of the hidden parts.
func (r *Repro) placeInAddress(tokens map[string]string, find func(raw string) [][2]int) {
	shown, end := "", 0
	for _, span := range find(r.Address) {
		shown, end = shown+r.Address[end:span[0]]+"{"+tokens[r.Address[span[0]:span[1]]]+"}", span[1]
	}
	shown, r.Address = shown+r.Address[end:], ""
	for i, n := range r.Names {
		if n.IsHidden() && strings.Contains(shown, "{"+n.Token+"}") {
			r.Names[i].In = TextOf(shown)
		}
	}
}

var quotedToken = regexp.MustCompile(`\\\{\w*\\\}`)

// pattern returns the regular expression whose group finds a hidden part in an address; empty if it is not a part of that.
func (n Name) pattern() string {
	if n.In == "" {
		return ""
	}
	return `//[^/]*` + quotedToken.ReplaceAllStringFunc(regexp.QuoteMeta(n.In.Raw()), func(token string) string {
		if token == `\{`+n.Token+`\}` {
			return `([^*]+?)`
		}
		return `.+?`
	}) + `$`
}

// addHidden adds the name of a part that follows a text, and returns its token.
func (r *Repro) addHidden(before string) string {
	word := ""
	if m := wordBefore.FindStringSubmatch(before); m != nil {
		word = m[1]
	}
	first := "after_" + strings.ToLower(cmp.Or(word, "start"))
	token := first
	for n := 2; slices.ContainsFunc(r.Names, func(name Name) bool { return name.Token == token }); n++ {
		token = fmt.Sprint(first, "_", n)
	}
	prefix := "HTTP_"
	if r.Protocol == STOMP {
		prefix = "STOMP_"
	}
	r.Names = append(r.Names, Name{Token: token, Variable: prefix + strings.ToUpper(token)})
	return token
}

// hiddenLines are those with which a script reads such variables. They do not count against its length.
const hiddenLines = 6
