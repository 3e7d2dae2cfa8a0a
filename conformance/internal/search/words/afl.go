package words

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// longestWord keeps a word below the limits that targets put on a line. AFL itself takes 128 bytes.
const longestWord = 512

// An entry has an optional name, which may end with a level, and then the word.
var entry = regexp.MustCompile(`^[^"=\s]*\s*=?\s*"(.*)"$`)

// Parse reads a dictionary in the format of AFL and libFuzzer. Names and levels are ignored.
func Parse(text string) (all []string, err error) {
	for i, line := range strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		word, err := parseEntry(line)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		all = append(all, word)
	}
	if all == nil {
		return nil, errors.New(`it has no words; write one on each line, as "word" or name="word"`)
	}
	return all, nil
}

func parseEntry(line string) (string, error) {
	match := entry.FindStringSubmatch(line)
	if match == nil {
		return "", errors.New(`expected "word" or name="word", with nothing after the closing quote`)
	}
	var word []byte
	for rest := match[1]; rest != ""; {
		switch {
		case rest[0] != '\\':
			word, rest = append(word, rest[0]), rest[1:]
		case strings.HasPrefix(rest, `\\`), strings.HasPrefix(rest, `\"`):
			word, rest = append(word, rest[1]), rest[2:]
		default:
			octet, _, tail, err := strconv.UnquoteChar(rest, '"')
			if err != nil || rest[1] != 'x' {
				return "", errors.New(`a backslash must begin \\, \" or a byte such as \x0a`)
			}
			word, rest = append(word, byte(octet)), tail
		}
	}
	if len(word) == 0 || len(word) > longestWord {
		return "", fmt.Errorf("the word has %d bytes; allowed are 1 to %d", len(word), longestWord)
	}
	return string(word), nil
}
