target: pg-boss
version: 12.40.0 on postgresql 15
entries:
- case: delivery/sender-link/held-handshake
  verdict: inconclusive
  fingerprint: fa2988514888
  reason: the library did not reconnect within 30s; if it is only slow, raise --patience
held:
- delivery/broker-crash/{kill,pause}
- delivery/no-fault/bursts
- delivery/receiver-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}
- delivery/sender-link/{backlog,cut,half-open,long-outage,reset,second-cut,swallow}
- delivery/workers/{cut,kill,no-fault,pause,stop}
