package spec

// Basis says how directly a law follows from its source. A law with several parts has the weakest basis among the parts whose
// violation gives the verdict of the law's level.
type Basis string

// The three bases, strongest first.
const (
	Stated  Basis = "stated"  // the text of its source says so
	Derived Basis = "derived" // it follows from that text, or was read from the code that the source names
	Own     Basis = "assay"   // no source demands it
)

// Bases returns every basis, strongest first.
func Bases() []Basis { return []Basis{Stated, Derived, Own} }

// Describe returns the basis in words, for readers of a report. It is empty for a law that names none.
func (b Basis) Describe() string {
	switch b {
	case Stated:
		return "stated by its source"
	case Derived:
		return "derived from its source"
	case Own:
		return "Assay's own requirement"
	}
	return ""
}

func basisStrings() []string {
	var out []string
	for _, b := range Bases() {
		out = append(out, string(b))
	}
	return out
}
