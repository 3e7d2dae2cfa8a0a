// Package drivers holds example drivers for the delivery suite: short programs around a messaging library that speak the JSON lines of
// spec/driver.md. They are embedded, so that the lab can run them and users can extract and copy them.
//
// This package serves the assay command and its lab. To copy a driver, run assay extract.
package drivers

import "embed"

// Sources are the drivers in JavaScript, Python and Go, and serve.mjs and serve.py, which they import. Assay's go.mod ignores the
// folders of those in Go, and so does not require their libraries. The module in conformance/lab/thirdparty builds them.
//
//go:embed *.mjs *.py paho/main.go franz/main.go
var Sources embed.FS
