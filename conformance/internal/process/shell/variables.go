package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// hiddenPart is how masking shows in a word. A glob has at most two asterisks in a row.
const hiddenPart = "***"

var (
	typedWord   = regexp.MustCompile(`(?:'[^']*'|\\.|"[^"]*"|[^\s'"\\])+`)
	headerValue = regexp.MustCompile(`^'([\w-]+): *\*+'$`)
	notInName   = regexp.MustCompile(`\W+`)
)

// WithVariables returns a masked command line that can be pasted. Each word with a hidden part becomes a variable for the whole word,
// without which the shell refuses the line. It also returns the names of those.
func WithVariables(command string) (pasted string, variables []string) {
	before, isBehindDashes := "", false
	pasted = typedWord.ReplaceAllStringFunc(command, func(word string) string {
		flag := before
		before, isBehindDashes = word, isBehindDashes || flag == "--"
		if !strings.Contains(word, hiddenPart) || flag == "--only" || flag == "--skip" {
			return word
		}
		name, lead := "ARGUMENT", ""
		switch header := headerValue.FindStringSubmatch(word); {
		case isBehindDashes:
		case header != nil:
			name, lead = header[1], header[1]+": "
		case strings.HasPrefix(word, "'exec:"):
			name, lead = "COMMAND", "exec:"
		case strings.HasPrefix(flag, "--"):
			name = flag[2:]
		case strings.Contains(word, "://"):
			name = "TARGET"
		}
		stem := "ASSAY_" + strings.ToUpper(notInName.ReplaceAllString(name, "_"))
		variable := stem
		for n := 2; slices.Contains(variables, variable); n++ {
			variable = fmt.Sprint(stem, "_", n)
		}
		variables = append(variables, variable)
		return `"` + lead + "${" + variable + `:?}"`
	})
	return pasted, variables
}
