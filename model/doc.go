// Package model defines allowed behaviour as executable state machines, and checks them.
//
// This package is for those who write a model of their own, as docs/models.md shows, and serves Assay's models too.
//
// A model implements [Machine]. It is a pure description: an initial state, the candidate actions in each state, and
// for each action every outcome that the laws allow. It has no sockets, clocks or implementation code, so it is an
// independent reading of the laws against which an implementation can be compared. The environment is part of the
// model: a link that loses a message or a peer that crashes is an action like any other. Where the laws leave a choice,
// Step must yield every outcome, or the model will reject correct software.
//
// There are five ways to use a model:
//
//   - [Exhaust] visits every state up to a bound, breadth first, checks every law,
//     and returns a shortest counterexample. It shows that the laws are
//     consistent and that a design satisfies them.
//   - [Live] visits the same states and shows that fair actions lead from each of
//     them to a goal, or finds a shortest path to a state where they do not.
//   - [Walk] takes random walks, driven by rapid, through models too large to
//     explore exhaustively. It shrinks failures.
//   - [Lockstep] applies the same random actions to the model and to an
//     implementation in the same process, and compares the outcomes.
//   - [Accepts] and [Acceptor] check a trace that was recorded elsewhere.
//
// The last two track the set of states that are still possible, so they work with nondeterministic models: an
// implementation fails only if no possible state allows what it did. In addition, [Unfold] extracts a small part of a
// model for [WriteDOT] or [WriteMermaid] to draw.
//
// Start with the example of [Exhaust]. Each [Invariant] and [EdgeInvariant] carries the id of its law, and every
// failure names it.
//
// # Keys
//
// Most bugs in a model are in AppendKey. States with equal keys are one state, so if the key omits a field that Step
// depends on, the explorer silently skips behaviour. An irrelevant field in the key, or a set written in insertion
// order, splits one state into many; that makes exploration slow but not wrong. Prefix each variable-length part with
// its length, or end it with a byte that cannot occur in it; otherwise two different states may have the same key.
//
// # Guarantees of Exhaust
//
// States are identified by a 64-bit fingerprint of the key. If two of n keys have the same fingerprint, the second
// state is lost, along with any states reachable only through it. For keys not crafted to collide, the probability is
// about n²/2⁶⁵: one in 1.5 million for 5 million states. [Result.CollisionOdds] gives it for a run. With
// [ExhaustConfig.Exact], whole keys are stored and compared, no state is lost, and [Result.Collisions] counts the
// states that fingerprints would have lost.
//
// Fingerprints are the same in every run and on every computer, and a depth is always completed before a verdict is
// given, so counts and verdicts do not depend on timing or on the number of workers. [Exhaust] documents the two
// exceptions.
//
// A state costs 8 bytes for the link to its predecessor, from which traces are rebuilt by calling the model again; 11
// to 22 bytes in the fingerprint table; and its own size while it waits to be expanded.
//
// # Fast models
//
// Exhaust itself allocates nothing per step, so the model determines its speed:
//
//   - Make S a small struct of arrays and numbers, without pointers. Step has to
//     copy slices, maps and strings in S, and the garbage collector has to scan
//     every queued state.
//   - Step returns a closure. Keep it to one allocation: modify a copy of the
//     state that is made inside the closure, and never take the address of the
//     parameter, which would move it to the heap separately.
//   - For an impossible action, return a shared empty iterator before creating
//     the closure, or do not yield the action from Actions.
//   - If the actions are always the same, return an existing function from Actions.
//   - If that is not enough, implement [Expander], which allocates nothing, and
//     test it with [CheckExpander].
//
// Walk and Lockstep use rapid and take its flags, such as -rapid.steps and -rapid.checks. They are meant for tests.
package model
