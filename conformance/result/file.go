package result

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/assay/assay/conformance/internal/files/input"
)

// A Writer streams a result as JSON Lines. It is not safe for concurrent use.
type Writer struct {
	enc *json.Encoder
}

// NewWriter returns a writer on w.
func NewWriter(w io.Writer) *Writer {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return &Writer{enc: enc}
}

// Header writes the first line.
func (w *Writer) Header(h Header) error {
	h.Type, h.Schema = "header", SchemaVersion
	return w.enc.Encode(h)
}

// Case writes one case line.
func (w *Writer) Case(c CaseResult) error {
	c.Type = "case"
	if c.Laws == nil {
		c.Laws = []string{}
	}
	return w.enc.Encode(c)
}

// Footer writes the last line.
func (w *Writer) Footer(f Footer) error {
	f.Type = "footer"
	return w.enc.Encode(f)
}

// ErrTruncated reports a result file without a footer: the run that wrote it did not finish.
var ErrTruncated = errors.New("result has no footer: the run did not end")

// ReadResultFile reads the named file as [ReadResult] does, and sets [Result.Dir]. It clears the Replay field of a case whose replay file
// is missing, for example because the result was moved without its folder.
func ReadResultFile(name string) (*Result, error) { return readFile(name, new(input.Budget)) }

// ReadResultFiles reads the named files as [ReadResultFile] does. The limit on the size of a result holds for all of them together.
func ReadResultFiles(names ...string) ([]*Result, error) {
	// Their sizes on disk refuse far too many without the wait for reading them.
	var onDisk, loaded input.Budget
	for _, name := range names {
		if info, err := os.Stat(name); err == nil && onDisk.Spend(int(min(info.Size(), input.MaxLoaded+1))) != nil {
			return nil, fmt.Errorf("%s: %w", name, input.ErrTooLarge)
		}
	}
	results := make([]*Result, len(names))
	for i, name := range names {
		var err error
		if results[i], err = readFile(name, &loaded); err != nil {
			return nil, err
		}
	}
	return results, nil
}

func readFile(name string, budget *input.Budget) (*Result, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	defer f.Close()
	res, err := read(f, budget)
	if errors.Is(err, ErrTruncated) || errors.Is(err, input.ErrTooLarge) {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if err != nil {
		return nil, fmt.Errorf("%s is no result file: %w", name, err)
	}
	res.Dir = filepath.Dir(name)
	for i, c := range res.Cases {
		if c.Replay == "" {
			continue
		}
		info, err := os.Stat(filepath.Join(res.Dir, c.Replay))
		if err != nil || !info.Mode().IsRegular() || !filepath.IsLocal(c.Replay) {
			res.Cases[i].Replay = ""
		}
	}
	return res, nil
}

// ReadResult reads one result file. It rejects a file that has no header, no footer, a line of an unknown type, or a footer whose counts
// do not match the cases, and one that would take more than 512 MiB of memory.
func ReadResult(r io.Reader) (*Result, error) { return read(r, new(input.Budget)) }

func read(r io.Reader, budget *input.Budget) (*Result, error) {
	var res Result
	err := input.Lines(r, func(line []byte) error { return res.readLine(line, budget) })
	if err == nil && res.Footer.Type == "" {
		err = ErrTruncated
	}
	if err == nil {
		err = res.addsUp()
	}
	if err != nil {
		return nil, err
	}
	res.updateIDs()
	return &res, nil
}

// caseCost is about what the reports need for a case beyond its texts and lists, in bytes.
const caseCost = 2 << 10

func typeOf(line []byte) (string, error) {
	// Nearly all of a result is such lines, and decoding each twice would double the time.
	if bytes.HasPrefix(line, []byte(`{"type":"case",`)) {
		return "case", nil
	}
	var kind struct {
		Type string `json:"type"`
	}
	err := json.Unmarshal(line, &kind)
	return kind.Type, err
}

func (r *Result) readLine(data []byte, budget *input.Budget) error {
	kind, err := typeOf(data)
	switch {
	case r.Footer.Type != "":
		return errors.New("content after the footer")
	case err != nil:
		return err
	case r.Header.Type == "" && kind != "header":
		return fmt.Errorf("type %q before the header", kind)
	case r.Header.Type != "" && kind == "header":
		return errors.New("second header")
	}
	switch kind {
	case "header":
		if err := budget.JSON(data, &r.Header); err != nil || r.Header.Schema == SchemaVersion {
			return err
		}
		return fmt.Errorf("result format %d, this program reads %d", r.Header.Schema, SchemaVersion)
	case "case":
		var c CaseResult
		if err := cmp.Or(budget.Spend(caseCost), budget.JSON(data, &c)); err != nil {
			return err
		}
		r.Cases = append(r.Cases, c)
		_, err := ParseVerdict(string(c.Verdict))
		return err
	case "footer":
		return budget.JSON(data, &r.Footer)
	default:
		return fmt.Errorf("unknown type %q", kind)
	}
}

// addsUp returns nil if the footer counts the cases that there are.
func (r *Result) addsUp() error {
	if r.Footer.Total != len(r.Cases) {
		return fmt.Errorf("footer counts %d cases, the file has %d", r.Footer.Total, len(r.Cases))
	}
	got := Counts{}
	for _, c := range r.Cases {
		got[c.Verdict]++
	}
	for _, v := range Verdicts() {
		if got[v] != r.Footer.Counts[v] {
			return fmt.Errorf("footer counts %d %s, the file has %d", r.Footer.Counts[v], v, got[v])
		}
	}
	return nil
}
