package scenario

import (
	"strings"
	"testing"
)

var ofFeatures = Vocabulary{Features: true}

const spelled = `spelling "a" SUBSCRIBE x:1 destination:{topic}.> | SEND y:2` + "\n"

var featureMistakes = map[string]string{
	`spelling SUBSCRIBE x:1`:                            "begins with its label",
	`spelling "a" SUBSCRIB x:1`:                         "did you mean SUBSCRIBE?",
	`spelling "a" SUBSCRIBE`:                            "is no header",
	`spelling "a" SUBSCRIBE x`:                          "is no header",
	`spelling "a" SEND x:1`:                             `no step takes the spelling "a"`,
	spelled + spelled:                                   "another spelling has this label",
	"source https://example.org\n" + spelled:            "stand behind the spelling",
	`source javascript:alert`:                           "begins with https://",
	`a > SEND {spelling}`:                               "has no spelling line",
	`a > SEND x:{now+soon}`:                             "like {now+500ms}",
	"+ b > SEND\nb < nothing":                           "which only a line with + opens",
	`+ a < MESSAGE as m`:                                "the control would lack",
	"restart\nrestart":                                  "once",
	"restart":                                           "is closed",
	"a < MESSAGE after reply":                           "a time such as 2s",
	"a < heart-beats | MESSAGE":                         "stands alone",
	"a < nothing\nfinally\nz > SEND\nfinally\nz > SEND": "stands once",
}

func TestAMistakeInAFeatureIsExplained(t *testing.T) {
	for lines, want := range featureMistakes {
		if _, err := Parse("f.stomp", []byte(subscribed+lines+"\na < nothing"), ofFeatures); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", lines, err)
		}
	}
	if _, err := Parse("f.stomp", []byte(spelled+subscribed), known); err == nil || !strings.Contains(err.Error(), "assay features") {
		t.Errorf("as a test: %v", err)
	}
}

func TestASpellingReplacesHeadersAndTheControlHasNone(t *testing.T) {
	all, err := Parse("f", []byte(spelled+"a > SUBSCRIBE destination:{topic} {spelling}\n+ a > BEGIN\n+ a > ABORT {spelling}\na > SEND {spelling2}\na < nothing"), ofFeatures)
	if err != nil {
		t.Fatal(err)
	}
	text := func(s *Spelling) (out string) {
		for _, st := range Spelled(all[0].Steps, s) {
			out += st.Frame.Command
			for _, h := range st.Frame.Headers {
				out += " " + h.Name.String() + ":" + h.Value.String()
			}
			out += ";"
		}
		return out
	}
	if got := text(&all[0].Spellings[0]); got != "SUBSCRIBE x:1 destination:{topic}.>;BEGIN;SEND y:2;;" {
		t.Error(got)
	}
	if got := text(nil); got != "SUBSCRIBE destination:{topic};SEND;;" {
		t.Error(got)
	}
}

func FuzzParseFeature(f *testing.F) {
	for lines := range featureMistakes {
		f.Add(subscribed + lines + "\na < MESSAGE after 1s -> works")
	}
	f.Fuzz(func(t *testing.T, text string) {
		if all, err := Parse("f", []byte(text), ofFeatures); err == nil && len(all[0].Spellings) == 0 || err != nil && !placed.MatchString(err.Error()) {
			t.Errorf("%d scenarios, %v", len(all), err)
		}
	})
}
