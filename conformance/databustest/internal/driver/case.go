package driver

import "github.com/assay/assay/conformance"

// BothVersions returns the protocol versions that most cases run under.
func BothVersions() []string { return []string{V010, Fenced} }

// Case returns a test case that runs under both protocol versions. Use [OnlyVersion] to restrict it to one.
func Case(name, title string, laws, options []string, do func(*T)) conformance.Case {
	return conformance.Case{
		ID: "databus/tab/" + name, Title: title, Laws: laws, Versions: BothVersions(), Run: onTabs(do),
		Needs: conformance.Needs{Options: options},
	}
}

// OnlyVersion restricts a case to one version.
func OnlyVersion(version string, c conformance.Case) conformance.Case {
	c.Versions = []string{version}
	return c
}
