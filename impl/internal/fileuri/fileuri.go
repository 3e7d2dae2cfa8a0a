// Package fileuri spells file names as SQLite reads them: https://sqlite.org/uri.html#the_uri_path.
package fileuri

import (
	"net/url"
	"path/filepath"
	"strings"
)

// Of returns the URI of an absolute path, with a query that is already encoded.
func Of(abs, query string) string {
	path := filepath.ToSlash(abs)
	if !strings.HasPrefix(path, "/") {
		// Without it a drive letter would be read as the host.
		path = "/" + path
	}
	return (&url.URL{Scheme: "file", Path: path, RawQuery: query}).String()
}
