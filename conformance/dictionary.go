package conformance

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/search/words"
)

// ReadDictionary returns the words of a file in the format of AFL's dictionaries, for [Config.Words].
func ReadDictionary(name string) ([]string, error) {
	data, err := input.ReadFile(name, input.MaxDictionary)
	if err != nil {
		return nil, fmt.Errorf("dictionary: %w", err)
	}
	all, err := words.Parse(string(data))
	if err != nil {
		return nil, fmt.Errorf("dictionary %s: %w", name, err)
	}
	return all, nil
}
