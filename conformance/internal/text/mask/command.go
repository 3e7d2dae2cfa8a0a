package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/text/commonwords"
)

// A password may be any word or number. So a command shows only its program, its files, the names of its options and variables, and the
// origins of its URLs.

var (
	optionName = regexp.MustCompile(`^--?[a-z][a-z-]*$`)
	// reference matches what the shell or Assay replaces, and what a shell takes for an operator.
	reference   = regexp.MustCompile(`^(\$\{?\w+\}?|\{[a-z]+\}|[[:punct:]]+)$`)
	redirection = regexp.MustCompile(`^\d?[<>]+`)
	// technical matches an option, a version, an address or a path, which evidence needs.
	technical = regexp.MustCompile(`^-|[.:/]`)
	quoting   = regexp.MustCompile(`[\s"'\\]+`)
)

// valuesOf returns the arguments of a command that are hidden although they may be ordinary.
func valuesOf(command string) (all [][2]int) {
	isProgram := true
	for _, m := range argument.FindAllStringIndex(command, -1) {
		word, at := strings.TrimRight(command[m[0]:m[1]], ";"), m[0]
		if operator := redirection.FindString(word); operator != "" {
			word, at = word[len(operator):], at+len(operator)
		}
		name, value, isSetting := strings.Cut(word, "=")
		switch {
		case commonwords.File(word), strings.Contains(name, "://"), optionName.MatchString(word), isProgram && !isSetting:
			isProgram = false
			continue
		case isSetting && (optionName.MatchString(name) || anySetting.MatchString(word) && value != ""):
			word, at = value, at+len(name)+1
		}
		if len(word) >= minHidden && !reference.MatchString(word) && !strings.Contains(word, "://") && !isPath(word) {
			all = append(all, [2]int{at, at + len(word)})
		}
	}
	// A quoted path may have spaces.
	for _, word := range (view{text: command}).words() {
		if span := word.span(); commonwords.File(word.text) || span[0] <= 1 && isPath(word.text) {
			all = slices.DeleteFunc(all, func(value [2]int) bool { return span[0] <= value[0] && value[1] <= span[1] })
		}
	}
	return all
}

// isPath also holds for a file that the command has yet to make. Its parts are judged as those of a URL are.
func isPath(word string) bool {
	first, _, hasSlash := strings.Cut(word, "/")
	return commonwords.File(word) || hasSlash && (pathStart.MatchString(first) || commonwords.File(first))
}

// Command masks the arguments of a command line.
func Command(command string) string {
	return hidden(Found(command), append(inArguments(command), valuesOf(command)...))
}

// InCommand is [Find] for a command line. A plain word or number is secret only within that command, since evidence and headlines have
// the same words.
func InCommand(command string) []string {
	secrets, values := append(Find(command), secretsAt(command, inArguments(command))...), valuesOf(command)
	for _, span := range values {
		if value := command[span[0]:span[1]]; isUnmistakable(value) && !technical.MatchString(value) {
			secrets = append(secrets, value)
		}
	}
	if len(values) == 0 {
		return secrets
	}
	return append(secrets, inPlace+patternOf(command, values))
}

// patternOf matches a command at any depth of quoting, with a group for each of its values.
func patternOf(command string, values [][2]int) string {
	literal := func(text string) string {
		words := quoting.Split(strings.ToValidUTF8(text, "\uFFFD"), -1) // a pattern reads an invalid byte as that character
		for i, word := range words {
			words[i] = regexp.QuoteMeta(word)
		}
		return strings.Join(words, quoting.String())
	}
	var pattern strings.Builder
	end := len(command) - len(strings.TrimLeft(command, " \t\n\"'\\"))
	for _, span := range values {
		pattern.WriteString(literal(command[end:span[0]]) + "(" + literal(command[span[0]:span[1]]) + ")")
		end = span[1]
	}
	return pattern.String()
}
