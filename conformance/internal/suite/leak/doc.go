// Package leak finds what a server keeps of clients that have left. A suite supplies cycles, each of which returns the server to where it
// was. This package plays them in rounds of growing size, and judges the gauges. docs/leaks.md has the rules.
//
// After a warm-up, each cycle is played in rounds that double in size. A gauge has to pass all of these steps to be a leak:
//
//   - It grows in three rounds, at no less than half its usual rate, or in five if it is a live heap. That rules out noise, and what a
//     server makes once.
//   - It grows by less than a quarter of that in a control, which lasts as long and has the same events, one reader that keeps up, and no
//     cycles. That rules out a clock, and a history of events.
//   - It stays up for the time of the release, during which the server is stirred now and then. That rules out a sweep, a timeout, and a
//     server that notices a departure when it next writes.
//   - It goes on growing up to 12,000 cycles, and in one more round. That rules out a cache or a pool that fills. This step ends early
//     after 20 s, when memory has grown by 256 MiB, at 3,000 threads, or near the server's limit of descriptors.
//
// Memory that includes garbage gets three equal bursts, with a wait for the release between them, or six with a release under 30 s. A
// server that lets go of one burst reuses its memory for the next, so only growth in every burst is a leak. A control of the size of a
// burst follows.
//
// Clients that stop reading ask for small TCP segments, so that the kernel buffers some 100 kB for each instead of megabytes. If the server
// makes the publisher wait for them, they leave at that point.
package leak
