target: FuzzReader
defects:
- headline: Misreads a stream with a comment
  key: misreads
  cause: needs a comment
  verdict: fail
  link: SSE-WHATWG-005
- headline: Races
  key: race
  verdict: fail
  intermittent: true
