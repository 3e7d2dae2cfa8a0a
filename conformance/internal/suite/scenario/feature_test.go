package scenario

import (
	"reflect"
	"strings"
	"testing"
)

var ofFeatures = Vocabulary{Features: true}

const spelled = `spelling "a" SUBSCRIBE x:1 destination:{topic}.> | SEND y:2` + "\n"

var featureMistakes = map[string]string{
	`spelling SUBSCRIBE x:1`:                  "begins with its label",
	`spelling "a" SUBSCRIB x:1`:               "did you mean SUBSCRIBE?",
	`spelling "a" SUBSCRIBE`:                  "is no header",
	`spelling "a" SUBSCRIBE x`:                "is no header",
	`spelling "a" SEND x:1`:                   `no step takes the spelling "a"`,
	spelled + spelled:                         "another spelling has this label",
	"source https://example.org\n" + spelled:  "stand behind the spelling",
	`source javascript:alert`:                 "begins with https://",
	`a > SEND {spelling}`:                     "has no spelling line",
	`a > SEND x:{now+soon}`:                   "like {now+500ms}",
	"+ b > SEND\nb < nothing":                 "which only a line with + opens",
	`+ a < MESSAGE as m`:                      "the control would lack",
	`neutral "a" SEND x:1`:                    "the kind of setting is missing",
	`neutral a SEND x:1`:                      "a kind and a label come first",
	`neutral a "a" MESSAGE x:1`:               "only those of a client",
	`neutral a "a" SEND x:1 SEND y:1`:         "each of its commands once",
	`neutral a "a" SUBSCRIBE ack:client`:      "cannot be neutral",
	`neutral a "a" SEND x:{queue}`:            "and not {queue}",
	`neutral a "a" SEND x:1 when autoack`:     "did you mean auto-ack?",
	`neutral a "a" SEND x:1 when queue topic`: "leave both out",
	`excludes`:                  "the kind of setting is missing",
	"restart\nrestart":          "once",
	"restart":                   "is closed",
	"a < MESSAGE after reply":   "a time such as 2s",
	"a < heart-beats | MESSAGE": "stands alone",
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

func TestASettingIsReadAgainFromItsText(t *testing.T) {
	const line = `neutral a "a #1" SUBSCRIBE x:"b when c" SEND y:{unique} when topic others-send # why` + "\n"
	all, err := Parse("f", []byte(subscribed+line+"excludes b\na < nothing"), ofFeatures)
	if err != nil {
		t.Fatal(err)
	}
	written := all[0].Settings[0]
	if again, err := ParseSetting(written.Text); err != nil || !reflect.DeepEqual(again, written) || !again.Needs(OthersSend) {
		t.Errorf("%+v, %v; want %+v", again, err, written)
	}
	if sc := all[0]; sc.Takes("a") || sc.Takes("b") || !sc.Takes("c") {
		t.Error("the feature has to take the settings of all kinds but its own and those that it excludes")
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
