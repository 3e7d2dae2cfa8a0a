package scenario

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance/internal/files/input"
)

var notInName = regexp.MustCompile(`[^\pL\pN._/-]+`)

// Load reads a file, or the scenario files in and below a folder. Each name begins with the path of its file in that folder.
func Load(root string, known Vocabulary) ([]*Scenario, error) {
	return LoadWithin(root, known, new(input.Budget))
}

// LoadWithin is [Load] for one of several roots that share a budget.
func LoadWithin(root string, known Vocabulary, budget *input.Budget) (all []*Scenario, err error) {
	dir, files, err := filesOf(root)
	if err != nil {
		return nil, err
	}
	owners := map[string]string{}
	for _, name := range files {
		file := filepath.Join(dir, name)
		data, err := input.ReadFile(file, input.MaxScenario)
		if err != nil {
			return nil, err
		}
		scenarios, err := parse(file, data, known, budget)
		if err != nil {
			return nil, err
		}
		for _, s := range scenarios {
			prefix := notInName.ReplaceAllString(strings.ToLower(strings.TrimSuffix(name, path.Ext(name))), "-")
			s.Name = strings.TrimSuffix(prefix+"/"+s.Name, "/")
			if other := owners[s.Name]; other != "" && other != file {
				return nil, fmt.Errorf("%s and %s both have the scenario %s; rename one", other, file, s.Name)
			}
			owners[s.Name] = file
		}
		all = append(all, scenarios...)
	}
	return all, nil
}

func filesOf(root string) (dir string, files []string, err error) {
	info, err := os.Stat(root)
	if err != nil || !info.IsDir() {
		return filepath.Dir(root), []string{filepath.Base(root)}, err
	}
	err = fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		// Editors and macOS leave hidden files with the extension of the real one.
		switch hidden := name != "." && strings.HasPrefix(entry.Name(), "."); {
		case hidden && entry.IsDir():
			return fs.SkipDir
		case hidden, entry.IsDir():
		case strings.HasSuffix(strings.ToLower(name), Extension+".txt"):
			return fmt.Errorf("%s would not be played; remove .txt from its name", filepath.Join(root, name))
		case strings.EqualFold(path.Ext(name), Extension):
			files = append(files, name)
		}
		return nil
	})
	if err == nil && (len(files) == 0 || len(files) > maxFiles) {
		err = fmt.Errorf("%s has %d files named *%s; it needs 1 to %d", root, len(files), Extension, maxFiles)
	}
	return root, files, err
}
