package grammar

import (
	"regexp"
	"testing"
)

func TestAClassIsNamedOnlyIfItsMembersFail(t *testing.T) {
	for _, c := range []struct{ failing, text, want string }{
		{`\d`, "k 12", "contains a digit"},
		{`9`, "k 19", `contains "9"`},
		{`^\d{4}$`, "2027", `is "2027"`},
		{`^\d+$`, "2027", "looks like a number"},
		{`\t`, "k l\tm", `contains "\t"`},
		{`\\$`, `k\l\`, `ends with "\\"`},
		{`\\([^n]|$)`, `k\l`, `is "x\\y"`},
		{`^_`, "_k_l", `begins with "_"`},
		{`^.{5,}$`, "k l m n", "has 5 bytes or more"},
		{`^.{7}$`, "k l m n", "has 7 bytes"},
		{`^(.|.1.*)$`, "k", "is a prefix of another"},
	} {
		if _, needs := SubscriptionID.Needs(c.text, regexp.MustCompile(c.failing).MatchString); needs[0].When != "a subscription id "+c.want {
			t.Errorf("%s: %q, want %q", c.failing, needs[0].When, c.want)
		}
	}
}

func TestAZeroIsNotBlamedForTheIdsThatAreMadeOfIt(t *testing.T) {
	for fault, want := range map[string]string{`^0\d+$`: "it is a number with a leading zero", `^0$`: `it is "0"`, `^\d+$`: "it looks like a number"} {
		fails := regexp.MustCompile(fault).MatchString
		_, needs := Part{Name: "it", Features: HeaderFeatures}.Needs("0", func(id string) bool { return fails(id) || fails(id+"1") })
		if len(needs) != 1 || needs[0].When != want {
			t.Errorf("%s needs %v, want %q", fault, needs, want)
		}
	}
}
