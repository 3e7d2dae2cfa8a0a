// Package report turns results of conformance runs into every format that a person or a machine reads:
// terminal text, Markdown, JUnit XML, SARIF, badges, a JSON summary and one self-contained HTML page.
//
// This package is for programs that run a suite themselves and want the reports that the assay command writes.
//
// Start at [Formats], which names each format and the files it makes, or at [WriteFiles]. Each format is a
// pure function of an [Options] value and one or several results. Results of the same target (shards, or
// repeated runs) are joined first; see [Join].
//
// Everything a result says came from a target that may be hostile. [Join] therefore makes every text a
// single line of valid, visible UTF-8 of bounded length, and each format escapes it once more for its own
// syntax. Code that adds a format must start from a [Matrix], never from a raw result.
package report
