target: exec:python3 example.py
entries:
- case: parts/dedupe-table/related-keys
  verdict: fail
  checks: "PARTS-DEDUPE-002#collides"
  reason: "Dedupe table: takes a new key for a repeat"
  link: PARTS-DEDUPE-002
held:
- parts/dedupe-table/{concurrent,repeats}
- parts/queues/overflow
- parts/replay-buffer/resume
- parts/sequencer/order
