package wireview

import (
	"regexp"
	"strconv"
	"strings"
)

// Generated matches the names that a run makes up, which differ between two sightings of one fault. For a target that wants plain
// names, an x stands for each hyphen.
var Generated = regexp.MustCompile(`-[a-z0-9]{8}-[a-z0-9]{5,9}-\d+(-\d+)?|x[a-z0-9]{8}x[a-z0-9]{5,9}x\d+x\d+`)

var (
	generatedName = regexp.MustCompile(`(?:assay-?)?([a-z]{0,8}?)(?:` + Generated.String() + `)`)
	// messageID finds the ids by which a STOMP broker names a message.
	messageID = regexp.MustCompile(`\\n(?:message-id|ack):((?:[^\\]|\\\\){12,}?)\\[nr]`)
)

// An Abbreviator gives generated names and message ids short ones, the same wherever they occur: q1, r1, m1.
type Abbreviator struct {
	short  map[string]string
	counts map[string]int
	ids    []string // pairs for a replacer
}

// NewAbbreviator returns an Abbreviator that knows the message ids in the steps.
func NewAbbreviator(steps []Step) *Abbreviator {
	a := &Abbreviator{short: map[string]string{}, counts: map[string]int{}}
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

func (a *Abbreviator) name(prefix, long string) string {
	if a.short[long] == "" {
		a.counts[prefix]++
		a.short[long] = prefix + strconv.Itoa(a.counts[prefix])
	}
	return a.short[long]
}

// Text returns s with short names in place of the long ones.
func (a *Abbreviator) Text(s string) string {
	for i := 0; i < len(a.ids); i += 2 {
		s = strings.ReplaceAll(s, a.ids[i], a.ids[i+1])
	}
	return generatedName.ReplaceAllStringFunc(s, func(long string) string {
		return a.name(generatedName.FindStringSubmatch(long)[1], long)
	})
}
