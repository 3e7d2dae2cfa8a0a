package released

import (
	"archive/zip"
	"bytes"
	"flag"
	"go/token"
	"go/types"
	"io"
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/gcexportdata"
)

var repack = flag.String("repack", "", "a file of apidiff -m -w, to rewrite as a snapshot")

// readAPI returns the public packages in a file of apidiff -m -w. That is a zip archive with the module's path, and the export data of each
// package.
func readAPI(t *testing.T, file string) (packages []*types.Package) {
	archive, err := zip.OpenReader(file)
	check(t, err)
	defer archive.Close()
	fset, imports := token.NewFileSet(), map[string]*types.Package{}
	for _, entry := range archive.File {
		path, isPackage := strings.CutSuffix(entry.Name, ".x")
		if !isPackage || strings.Contains(path+"/", "/internal/") {
			continue
		}
		data, err := entry.Open()
		check(t, err)
		p, err := gcexportdata.Read(data, fset, imports, path)
		check(t, err)
		packages = append(packages, p)
	}
	return packages
}

// A snapshot has no positions, which name the folders of the machine. It is not compressed, so that xz finds what its packages share.
func TestRepackAPI(t *testing.T) {
	if *repack == "" {
		t.Skip("writes the snapshot of a release: run make compat")
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	create := func(name string) io.Writer {
		entry, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		check(t, err)
		return entry
	}
	_, err := io.WriteString(create("module"), "github.com/assay/assay")
	check(t, err)
	for _, p := range readAPI(t, *repack) {
		check(t, gcexportdata.Write(create(p.Path()+".x"), token.NewFileSet(), p))
	}
	check(t, archive.Close())
	check(t, os.WriteFile(*repack, packed.Bytes(), 0o644))
}
