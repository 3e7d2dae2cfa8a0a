target: TestRacyTable
defects:
- headline: Gives concurrent calls results that no order of them explains
  key: race
  cause: needs concurrent calls
  verdict: fail
  link: PARTS-CALL-002
  intermittent: true
