package result

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/assay/assay/conformance/internal/input"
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
func ReadResultFile(name string) (*Result, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	defer f.Close()
	res, err := ReadResult(f)
	if errors.Is(err, ErrTruncated) {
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
// do not match the cases.
func ReadResult(r io.Reader) (*Result, error) {
	var res Result
	err := input.Lines(r, res.readLine)
	if err == nil && res.Footer.Type == "" {
		err = ErrTruncated
	}
	if err == nil {
		err = res.addsUp()
	}
	if err != nil {
		return nil, err
	}
	return &res, nil
}

func (r *Result) readLine(data []byte) error {
	var kind struct {
		Type string `json:"type"`
	}
	switch err := json.Unmarshal(data, &kind); {
	case r.Footer.Type != "":
		return errors.New("content after the footer")
	case err != nil:
		return err
	case r.Header.Type == "" && kind.Type != "header":
		return fmt.Errorf("type %q before the header", kind.Type)
	case r.Header.Type != "" && kind.Type == "header":
		return errors.New("second header")
	}
	switch kind.Type {
	case "header":
		if err := json.Unmarshal(data, &r.Header); err != nil || r.Header.Schema == SchemaVersion {
			return err
		}
		return fmt.Errorf("result format %d, this program reads %d", r.Header.Schema, SchemaVersion)
	case "case":
		var c CaseResult
		if err := json.Unmarshal(data, &c); err != nil {
			return err
		}
		r.Cases = append(r.Cases, c)
		_, err := ParseVerdict(string(c.Verdict))
		return err
	case "footer":
		return json.Unmarshal(data, &r.Footer)
	default:
		return fmt.Errorf("unknown type %q", kind.Type)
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
