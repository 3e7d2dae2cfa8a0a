target: ref
entries:
- case: stomp/scenario/selector
  verdict: fail
  checks: "SCENARIO-OWN-001#step-37a3b2f5"
  reason: "Fails the scenario: A selector keeps other messages away"
  link: SCENARIO-OWN-001
held:
- stomp/scenario/abort
