package driver

import "github.com/assay/assay/conformance"

// BothVersions are the versions that most cases run under.
func BothVersions() []string { return []string{V010, Fenced} }

// Case is a case that runs under both versions; one of a single version names it afterwards.
func Case(name, title string, laws, options []string, do func(*T)) conformance.Case {
	return conformance.Case{
		ID: "databus/tab/" + name, Title: title, Laws: laws, Versions: BothVersions(), Run: onTabs(do),
		Needs: conformance.Needs{Options: options},
	}
}

// OnlyVersion has a case run under one version only.
func OnlyVersion(version string, c conformance.Case) conformance.Case {
	c.Versions = []string{version}
	return c
}
