// Package shell quotes command lines and runs the command of an exec: target.
package shell

import (
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/assay/assay/conformance/internal/process/child"
)

// Quote quotes a word for a POSIX shell, if it needs that.
func Quote(word string) string {
	const safe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:=@%+,"
	if word != "" && strings.Trim(word, safe) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// Join returns the command line that has these words.
func Join(argv []string) string {
	quoted := make([]string, len(argv))
	for i, a := range argv {
		quoted[i] = Quote(a)
	}
	return strings.Join(quoted, " ")
}

// startCommand starts a command line. Windows has no POSIX shell, so there the line is only split into words.
func startCommand(command string, cfg child.Config) (*child.Process, error) {
	cfg.Name, cfg.Path, cfg.Args = command, "/bin/sh", []string{"-c", "exec " + command}
	if runtime.GOOS == "windows" {
		var err error
		if cfg.Path, cfg.Args, err = lookUpCommand(command); err != nil {
			// child.Start would have closed them. Closing a nil file does nothing.
			_, _ = cfg.Stdin.Close(), cfg.Stdout.Close()
			return nil, err
		}
	}
	return child.Start(cfg)
}

func lookUpCommand(command string) (path string, args []string, err error) {
	words, err := splitCommand(command)
	if err != nil {
		return "", nil, err
	}
	if path, err = exec.LookPath(words[0]); err != nil {
		return "", nil, err
	}
	path, err = filepath.Abs(path)
	return path, words[1:], err
}

// splitCommand undoes [Quote], and reads double quotes too. Unlike in a shell a backslash stays, since Windows paths are made of
// them; it escapes only a single quote.
func splitCommand(line string) ([]string, error) {
	var words []string
	for line = strings.TrimSpace(line); line != ""; line = strings.TrimSpace(line) {
		var word strings.Builder
		for line != "" && line[0] != ' ' && line[0] != '\t' {
			part, rest := line[:1], line[1:]
			switch {
			case strings.HasPrefix(line, `\'`):
				part, rest = "'", line[2:]
			case part == "'" || part == `"`:
				var closed bool
				part, rest, closed = strings.Cut(rest, part)
				if !closed {
					return nil, errors.New("a quote in the command is not closed")
				}
			}
			word.WriteString(part)
			line = rest
		}
		words = append(words, word.String())
	}
	if len(words) == 0 {
		return nil, errors.New("the command is empty")
	}
	return words, nil
}
