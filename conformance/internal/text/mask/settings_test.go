package mask

import (
	"fmt"
	"strings"
	"testing"
)

// echoed returns what is left of a configured header's value that a target repeats without the name.
func echoed(name, value string) string {
	return New(Configured(map[string]string{name: value}), "").Text("got " + value)
}

func TestAConfiguredCodeOfShortPartsIsMaskedWithoutItsName(t *testing.T) {
	for _, name := range []string{"X-Tenant", "Content-Proof", "X-Version"} {
		for _, code := range []string{"aB3x-Zq9k-7Lm2", "a3f9-7c2e-b41d", "4F7K 9Q2M", "KKWwF:qVHF", "BBFVvj.qqq", "BDF.qqz-Kwg"} {
			if got := echoed(name, code); got != "got "+strings.Repeat("*", len(code)) {
				t.Errorf("%s: %s gives %q", name, code, got)
			}
		}
	}
}

func TestAConfiguredSettingIsNotMaskedWithoutItsName(t *testing.T) {
	for _, header := range []string{
		"X-Lang: python", "X-Region: eu-west-1", "X-Cluster: k8s-prod", "X-Client: myWebApp", "X-Api-Version: 2023-06-01",
		"Accept-Encoding: br, zstd", "Accept-Language: zh-CN, zh-TW", "Accept: application/vnd.k8s.v1beta1+json",
		"Content-Type: text/html; charset=UTF-8", "User-Agent: Mozilla/5.0 (X11; Linux x86_64)",
	} {
		name, value, _ := strings.Cut(header, ": ")
		if got := echoed(name, value); got != "got "+value {
			t.Errorf("%s gives %q", header, got)
		}
	}
}

func TestAnIssuedCodeOfShortPartsIsMasked(t *testing.T) {
	for _, code := range []string{"aB3x-Zq9k-7Lm2", "a3f9-7c2e-b41d", "Zq_KWX;DJZ_V"} {
		for _, text := range []string{"CONNECTED\nresume:%s\n\n\x00", `data: {"key":"%s"}`} {
			if got, want := Received(fmt.Sprintf(text, code)), fmt.Sprintf(text, stars(code)); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}
