package second

import (
	"regexp"
	"runtime/debug"
	"strings"
)

// Command returns the command line that runs a test or subtest again, from any folder of the user's module.
func Command(name string) string {
	// Only the first and the last part of a name are likely to be the beginning of another.
	parts := strings.Split(regexp.QuoteMeta(name), "/")
	parts[0] = "^" + parts[0] + "$"
	if last := len(parts) - 1; last > 0 {
		parts[last] = "^" + parts[last] + "$"
	}
	command := "go test -run '" + strings.ReplaceAll(strings.Join(parts, "/"), "'", `'\''`) + "'"
	if tags := buildSetting("-tags"); tags != "" {
		command += " -tags " + tags
	}
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasSuffix(info.Path, ".test") && info.Path != "command-line-arguments.test" {
		command += " " + strings.TrimSuffix(info.Path, ".test")
	}
	return command
}
