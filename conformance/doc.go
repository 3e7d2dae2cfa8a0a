// Package conformance runs test suites against a protocol implementation, the target. Each case cites the laws that it checks. [Run]
// runs the cases, repeats them to confirm their findings, and writes results and replays; a [Baseline] lists known deviations.
//
// This package is for authors of suites, and for programs that run a suite without go test. To test your code with a built-in suite, start
// from stomptest, ssetest, partstest or deliverytest.
//
// The rest of this comment is a guide to writing a suite. docs/writing-a-suite.md walks through a whole one.
//
// # Defining a suite
//
// A [Suite] names the protocol and provides:
//
//   - its laws, as Go values or read from YAML;
//   - the [Case] values;
//   - optionally a probe, which runs first and detects the target's [Capabilities];
//   - optionally a [Reference], an implementation on which the suite tests itself.
//
// A case receives a [T]. Most suites embed it in a struct with helpers for their protocol; [With] converts functions that take that
// struct to cases. A first suite needs only a dozen methods:
//
//   - to talk: [T.Dial], [T.Timing] for deadlines, [T.Unique] for names, [T.Cleanup];
//   - to judge: [T.Check], [T.Equal], [T.Expect], [T.Missed];
//   - to say less than a verdict: [T.Chose], [T.Note], [T.Unsupported], [T.CannotTest], [T.NoOccasion], [T.Inconclusive],
//     [T.OutOfTime], [T.Skipped].
//
// # Reaching the target
//
//   - A server: connect with [T.Dial].
//   - A client: start it with [T.Testee], or use [T.Listen] if the case runs the client itself.
//   - A library: call it through an adapter (spec/adapter.md) with [T.Greet], [T.Ask], [T.TryAsk] and [T.MustAsk], which distinguish
//     errors of the target from failures of the adapter. They work alike for an exec target, [Config.Adapter] and [Reference.Adapter].
//     Package [adapter] implements the adapter's side.
//
// [Conn.Next] returns raw bytes. The suite decodes them with its own parser and buffers what a case has not consumed yet.
//
// # Reporting findings
//
//   - [T.Check] and [T.Equal] check a condition.
//   - [T.Missed] reports that expected data did not arrive.
//   - [T.Broken] reports any other violation.
//   - [T.Chose] records a choice that the specification leaves open.
//
// The runner derives the verdict from the law's level and handles retries, so a case does neither.
//
// # Generated cases
//
// Package generate creates random sessions from the run's seed and shrinks those that fail; see its Campaign type.
//
// # Testing and registering a suite
//
// Package suitetest checks the list of cases against the laws, and checks that the suite detects deliberately broken targets. The
// assay command runs the suites in package suites, and reports on the results of any.
package conformance
