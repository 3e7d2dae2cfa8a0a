// Command vet runs the analyzers of go vet on packages that it type-checks from source. go vet compiles every dependency first, which for
// a platform that is not in the build cache takes five times as long.
package main

import (
	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() { multichecker.Main(vet.Suite...) }
