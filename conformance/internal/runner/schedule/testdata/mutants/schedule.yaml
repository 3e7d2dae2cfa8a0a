- name: judges-a-passed-trial-again
  file: conformance/internal/runner/schedule/machine.go
  find: "case m.recorded[planned.Case]:"
  replace: "case false:"

- name: drops-a-moved-case
  file: conformance/internal/runner/schedule/repeat.go
  find: "j.moveTo(alone)"
  replace: "j.end()"

- name: never-tires-of-a-death
  file: conformance/internal/runner/schedule/blame.go
  find: "case !death.Others && (repeated || death.Early):"
  replace: "case false:"

- name: believes-the-first-result
  file: conformance/internal/runner/schedule/attempt.go
  find: "case !confirm.Suspicious(res) || j.Once:"
  replace: "case true:"

- name: keeps-a-fail-at-an-interrupt
  file: conformance/internal/runner/schedule/repeat.go
  find: "confirm.Left(claim, why))"
  replace: "claim); _ = why"

- name: believes-a-dead-target
  file: conformance/internal/runner/schedule/tasks.go
  find: "return s.Restarts == restarts && s.Dead == \"\""
  replace: "return true"

- name: repeats-without-patience
  file: conformance/internal/runner/schedule/repeat.go
  find: "m.play(j, j.repeats.Patience(), j.claim.Attempts+1)"
  replace: "m.play(j, confirm.Usual, j.claim.Attempts+1)"

- name: blames-at-the-first-death
  file: conformance/internal/runner/schedule/blame.go
  find: "case !death.Others && (repeated || death.Early):"
  replace: "case true:"

- name: blames-without-a-control
  file: conformance/internal/runner/schedule/blame.go
  find: "case died:\n\t\tm.excuse"
  replace: "case false:\n\t\tm.excuse"

- name: suspects-run-side-by-side
  file: conformance/internal/runner/schedule/machine.go
  find: "return 1\n"
  replace: "return 2\n"

- name: takes-a-close-for-a-pass
  file: conformance/internal/runner/schedule/attempt.go
  find: "(absence || res.ClosedByTarget)"
  replace: "absence"

- name: keeps-an-unchecked-pass
  file: conformance/internal/runner/schedule/attempt.go
  find: "!confirm.Suspicious(res) && res.ClosedByTarget || j.blame.sought"
  replace: "false && res.ClosedByTarget || j.blame.sought"

- name: traces-the-wrong-half
  file: conformance/internal/runner/schedule/blame.go
  find: "case killed:\n\t\tb.suspects = b.group"
  replace: "case killed:\n\t\tb.suspects = b.suspects[len(b.group):]"

- name: ignores-the-limit
  file: conformance/internal/runner/schedule/machine.go
  find: "return max(1, m.now.Limit)"
  replace: "return len(m.jobs)"

- name: forgets-a-wrong-answer
  file: conformance/internal/runner/schedule/conclude.go
  find: "res = j.seen.keptIn(res)"
  replace: ""

- name: takes-a-loss-for-a-pause
  file: conformance/internal/runner/schedule/seen.go
  find: "if lost {"
  replace: "if false {"
