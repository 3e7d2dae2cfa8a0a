package conformance

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/mask"
)

func TestSecretSplitAtEveryByte(t *testing.T) {
	const secret = "s3:cr\\é"
	m := mask.New([]string{secret}, "")
	record := newTranscript()
	for _, b := range []byte("a " + secret + " z") {
		record.octets("one", "<", []byte{b})
		record.octets("other", "<", []byte("|"))
	}
	got := ""
	for _, r := range (CaseResult{Transcript: record.Records()}).masked(m).Transcript {
		got += strings.Trim(r.Text, "|")
	}
	if got != "a ******** z" {
		t.Error(got)
	}
}

func TestMaskingLeavesEvidenceReadable(t *testing.T) {
	for _, tc := range [][3]string{
		{"guest", "login:guest\npasscode:guest\n", "login:guest\npasscode:*****\n"},
		{"message", `message:bad password 'message' passcode\cmessage`, `message:bad password '*******' passcode\c*******`},
		{"1", "version:1.1 passcode:1", "version:1.1 passcode:*"},
		{"swordfish", "no swordfish, a sword, sword… (9 octets)", "no *********, a sword, *****… (9 octets)"},
		{"", "Set-Cookie: id=abc; Path=/", "Set-Cookie: id=***; Path=/"},
	} {
		if got := mask.New(tc[:1], "a message").Text(tc[1]); got != tc[2] {
			t.Errorf("%q, want %q", got, tc[2])
		}
	}
}
