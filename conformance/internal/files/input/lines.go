package input

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// Lines calls read with each line of a JSON Lines file that is not blank. An error names its line.
func Lines(r io.Reader, read func([]byte) error) error {
	line := 0
	sc := bufio.NewScanner(UTF8(r))
	sc.Buffer(make([]byte, 0, 64<<10), MaxJSON)
	for sc.Scan() {
		line++
		if len(bytes.TrimSpace(sc.Bytes())) == 0 {
			continue
		}
		if err := read(sc.Bytes()); err != nil {
			return fmt.Errorf("line %d: %w", line, err)
		}
	}
	if err := sc.Err(); errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("line %d: longer than the limit of %d MiB", line+1, MaxJSON>>20)
	} else if err != nil {
		return fmt.Errorf("line %d: %w", line+1, err)
	}
	return nil
}
