target: TestFoldingTable
defects:
- headline: Takes a new key for a repeat; needs a capital in a key
  key: collides
  cause: needs a capital in a key
  verdict: fail
  link: PARTS-DEDUPE-002
