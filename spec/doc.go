// Package spec holds the laws: numbered, sourced, testable requirements on STOMP software and on the three buses that this
// repository tests. The rest of the repository cites them by id: a model names the law that an invariant states, a reference
// implementation names the law above the line that enforces it, and a test case names the laws that its failure would break.
// The package only parses and looks up laws. It imports nothing from this repository and does no I/O: the law files are
// embedded.
//
// This package is for authors of suites, and for programs that look laws up. On the command line, use assay laws.
//
// Start with [Load], then [Catalogue.Law] for one law and [Catalogue.Select] for many. [ParseCustom] reads the laws of another protocol.
//
// # What a law is
//
// A law is one requirement, together with who must obey it (role), in which protocol versions, how binding it is (level),
// where it comes from (source), and a test that decides it (check). A requirement that no test could show to be broken does
// not belong in the files.
//
// The level says what a violation means. MUST and SHOULD keep the meaning that they have in the source. MAY allows a choice:
// the target's choice is recorded and passes, unless the check names it as failing. REFERENCE is the policy of the reference
// implementations: they must obey it, and other software may differ.
//
// A source is a section of a specification, a heading of the document that a protocol was taken from, source code, or the
// word "decision" where none of these covers the question and this project had to choose.
//
// The basis says how directly the law follows from its source: the source states it, the law is derived from it, or the
// requirement is Assay's own. Unless the source states the law, its level is this project's judgement.
//
// # How to read an id
//
//	STOMP-FRAME-001
//	|     |     number within the group, three digits from 001 without gaps
//	|     group: the topic, in a few letters; groups keep the order of the file
//	protocol, and the name of the file: stomp.yaml
//
// Ids are permanent. Users' replays, baselines and reports cite them, so an id is never renumbered or reused.
//
// # How to change a law
//
// To add a law, append it to its group with the next number. To correct the wording, or a law that claimed more than its
// source, edit it and say in notes what was unclear and which reading was taken. To require something else, withdraw the law
// and add another, so that a verdict on the old text is not mistaken for one on the new. To withdraw a law, add
//
//	withdrawn: the reason, and the id of the law that replaces it
//
// and leave the rest alone. A law is never deleted: [Parse] reports the gap in the numbers, and the pinned counts in the
// tests detect a law missing from the end of a group.
//
// Every edit changes [Catalogue.Hash]. Each result carries that hash, which shows whether two reports used the same laws.
//
// # The file format
//
// A file is a YAML list of mappings with text values; see the comment at its top. [Parse] accepts only the small subset of
// YAML that this needs. It reports every error in a file with its line and column, except that a YAML syntax error hides the
// errors after it.
package spec
