package main

import (
	"errors"
	"strings"
)

// checkPublishCommand refuses a command that would not pass the text on as it is, since the feed would be blamed for the damage.
func checkPublishCommand(command string) error {
	switch {
	case command == "":
	case strings.TrimSpace(command) == "":
		return errors.New("--publish names no command")
	case strings.Contains(command, "***"):
		return errors.New("--publish: asterisks stand for a secret that reports leave out; type the value in their place")
	case strings.Contains(command, "{text}"):
		return errors.New(`--publish: Assay puts no text into a command line. Read it from standard input, or write "$ASSAY_TEXT"`)
	case hasUnquotedText(command):
		return errors.New(`--publish: the shell would split the text into words. Write "$ASSAY_TEXT" in double quotes`)
	}
	return nil
}

// hasUnquotedText reports whether the variable stands outside all quotes. A substitution or a here-document has rules of its own, so the
// search ends there.
func hasUnquotedText(command string) bool {
	var quote byte
	for i := 0; i < len(command); i++ {
		switch c, rest := command[i], command[i:]; {
		case c == '\\' && quote != '\'':
			i++
		case c == quote:
			quote = 0
		case quote != '\'' && (strings.HasPrefix(rest, "$(") || strings.HasPrefix(rest, "<<")):
			return false
		case quote != 0:
		case c == '"' || c == '\'':
			quote = c
		case strings.HasPrefix(rest, "$ASSAY_TEXT"), strings.HasPrefix(rest, "${ASSAY_TEXT}"):
			return true
		}
	}
	return false
}
