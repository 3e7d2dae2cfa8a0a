package mask

import (
	"strings"
	"testing"
)

func TestAnIssuedTokenOfShortPartsIsMaskedWithoutItsName(t *testing.T) {
	for value, masked := range map[string]bool{"KKWwF:qVHF": true, "Hvjg_G.Jjzz": true, "Required": false} {
		m := New(nil, "")
		m.Server = &Server{}
		m.NewExchange().Learn("CONNECTED\nversion:1.2\nauth-token:" + value + "\n\n\x00")
		if got := m.Text(value + " has expired"); strings.Contains(got, value) == masked {
			t.Errorf("%s gives %q", value, got)
		}
	}
}
