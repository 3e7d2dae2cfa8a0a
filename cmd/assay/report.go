package main

import (
	"fmt"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec"
)

type reportCommand struct {
	Files   []string `arg:"" help:"result.jsonl files. Files of one target join (shards); several targets make a matrix. Those of assay features open it, and one of assay watch is then the application." placeholder:"FILE"`
	Out     string   `short:"o" help:"Folder to write into; default: the first format goes to standard output." placeholder:"DIR"`
	Verbose bool     `help:"List every finding instead of the defects."`
	Format  []string `help:"terminal (default), json, md, junit, sarif, html, badge, comment; with -o the files are named as those of assay test." placeholder:"F"`
}

// Help is shown below the flags.
func (reportCommand) Help() string {
	return `Examples:
  assay report assay-report/result.jsonl
  assay report a/result.jsonl b/result.jsonl --format html,md -o matrix

Exit status, of all runs together: 0 all held; 1 a law is broken; 2 inconclusive; 3 the baseline is stale or expired; 64 usage.`
}

// Run executes the command.
func (c *reportCommand) Run(s streams) error {
	laws, err := spec.Load()
	if err != nil {
		return err
	}
	results, err := conformance.ReadResultFiles(c.Files...)
	if err != nil {
		return exit.Usage(err)
	}
	formats := c.Format
	if len(formats) == 0 {
		formats = []string{"terminal"}
	}
	o := report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose}
	if c.Out == "" {
		if len(formats) > 1 {
			return exit.Usage(fmt.Errorf("several formats need -o DIR"))
		}
		f, err := report.FormatByName(formats[0])
		if err != nil {
			return exit.Usage(err)
		}
		if err := f.Write(s.out, o, results...); err != nil {
			return err
		}
	} else {
		files, err := report.WriteFiles(c.Out, formats, o, results...)
		if err != nil {
			return exit.Usage(err)
		}
		fmt.Fprintln(s.out, "written:", written(c.Out, files))
	}
	return exit.Code(report.Join(laws, results...).Exit())
}
