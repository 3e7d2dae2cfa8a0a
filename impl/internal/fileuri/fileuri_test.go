package fileuri

import "testing"

func TestOf(t *testing.T) {
	for path, want := range map[string]string{
		"/data/a b?#%.db":     "file:///data/a%20b%3F%23%25.db?mode=rw",
		"C:/data/a.db":        "file:///C:/data/a.db?mode=rw",
		"//server/share/a.db": "file:////server/share/a.db?mode=rw",
	} {
		if got := Of(path, "mode=rw"); got != want {
			t.Errorf("%s: %s, want %s", path, got, want)
		}
	}
}
