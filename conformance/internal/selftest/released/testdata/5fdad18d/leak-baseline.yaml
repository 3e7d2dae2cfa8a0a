target: tcp://127.0.0.1:18581
entries:
- case: stomp/server/leak/departures
  verdict: fail
  checks: "STOMP-DISCONNECT-008#unsubscribes"
  reason: Keeps something of each subscription that has ended, on a connection that stays
  link: STOMP-DISCONNECT-008
