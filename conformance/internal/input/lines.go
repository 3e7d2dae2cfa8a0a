package input

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
)

const maxLine = 16 << 20 // bytes

// Lines calls read with each line of a JSON Lines file that is not blank. An error names its line.
func Lines(r io.Reader, read func([]byte) error) error {
	line := 0
	sc := bufio.NewScanner(UTF8(r))
	sc.Buffer(make([]byte, 0, 64<<10), maxLine)
	for sc.Scan() {
		line++
		if len(bytes.TrimSpace(sc.Bytes())) == 0 {
			continue
		}
		if err := read(sc.Bytes()); err != nil {
			return fmt.Errorf("line %d: %w", line, err)
		}
	}
	if err := sc.Err(); err != nil {
		return fmt.Errorf("line %d: %w", line+1, err)
	}
	return nil
}
