// Package observe defines the substrate's telemetry: log lines, metrics, events and spans, each behind a narrow interface. Start with
// [Bag]. Its zero value, [NoObservability], observes nothing and costs a comparison per call.
//
// This package is for programs that use package substrate and want its telemetry.
//
// Instrumented code calls the methods of Bag, never the interfaces directly: Bag skips nil observers and recovers from their panics, so
// that observation never changes behaviour (SUBSTRATE-OBSERVE-002). No type here has a field for a capability token or a body, so neither
// can leak (SUBSTRATE-AUTHZ-010).
//
// Sinks with further dependencies are in their own packages, slogsink and otelsink, so that this package has none
// (SUBSTRATE-OBSERVE-001).
package observe
