package conformance

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/assay/assay/conformance/internal/input"
)

// A Writer writes a result as JSON Lines, one line at a time, as they come. It is not safe for
// concurrent use.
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

// ErrTruncated is the reason for refusing a result file that has no footer: the run that wrote it
// did not end.
var ErrTruncated = errors.New("result has no footer: the run did not end")

// ReadResultFile reads the result file of that name as ReadResult does, and knows its folder. A replay that is not there,
// as in a result that was moved without its folder, is taken from its case: nobody could repeat it.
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

// ReadResult reads one result file. It refuses a file without a header, without a footer, with a
// line of another type, or whose footer does not add up to its cases.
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
