package report

import (
	"regexp"
	"strconv"
	"strings"
)

// generated matches the names that a run makes up, which differ between two sightings of one fault. For a target that wants plain
// names, an x stands for each hyphen.
var generated = regexp.MustCompile(`-[a-z0-9]{8}-[a-z0-9]{5,9}-\d+(-\d+)?|x[a-z0-9]{8}x[a-z0-9]{5,9}x\d+x\d+`)

var (
	generatedName = regexp.MustCompile(`(?:assay-?)?([a-z]{0,8}?)(?:` + generated.String() + `)`)
	// messageID finds the ids by which a STOMP broker names a message.
	messageID = regexp.MustCompile(`\\n(?:message-id|ack):((?:[^\\]|\\\\){12,}?)\\[nr]`)
)

// An abbreviator gives generated names and message ids short ones, the same wherever they occur: q1, r1, m1.
type abbreviator struct {
	short  map[string]string
	counts map[string]int
	ids    []string // pairs for a replacer
}

func newAbbreviator(steps []Step) *abbreviator {
	a := &abbreviator{short: map[string]string{}, counts: map[string]int{}}
	for _, s := range steps {
		if s.Dir != "<" {
			continue
		}
		for rest := s.Text; ; {
			m := messageID.FindStringSubmatchIndex(rest)
			if m == nil {
				break
			}
			if id := rest[m[2]:m[3]]; a.short[id] == "" && id != "client-individual" {
				a.ids = append(a.ids, ":"+id+`\n`, ":"+a.name("m", id)+`\n`)
			}
			rest = rest[m[3]:]
		}
	}
	return a
}

func (a *abbreviator) name(prefix, long string) string {
	if a.short[long] == "" {
		a.counts[prefix]++
		a.short[long] = prefix + strconv.Itoa(a.counts[prefix])
	}
	return a.short[long]
}

func (a *abbreviator) text(s string) string {
	for i := 0; i < len(a.ids); i += 2 {
		s = strings.ReplaceAll(s, a.ids[i], a.ids[i+1])
	}
	return generatedName.ReplaceAllStringFunc(s, func(long string) string {
		return a.name(generatedName.FindStringSubmatch(long)[1], long)
	})
}
