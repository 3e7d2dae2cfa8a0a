package view

import "testing"

func TestLawGroupNeverNamesAnotherFile(t *testing.T) {
	for in, want := range map[string]string{
		"STOMP-ACK-001": "STOMP-ACK", "../../x-A-001": "OTHER", "A-B-1": "OTHER", "A/B-C-001": "OTHER", "a-B-001": "OTHER", "A-B-001-": "OTHER", "": "OTHER",
	} {
		if got := LawGroup(in); got != want {
			t.Errorf("lawGroup(%q) = %q, want %q", in, got, want)
		}
	}
}
