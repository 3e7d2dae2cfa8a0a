target: FuzzTrimmingParser
defects:
- headline: Misreads a stream with white space around a value
  key: misreads
  cause: needs white space around a value
  verdict: fail
  link: SSE-WHATWG-006
