target: mqttjs-mosquitto-crash
version: 5.17.0 on mosquitto 2.0.11
entries:
- case: delivery/broker-crash/kill
  verdict: fail
  fingerprint: 809a9c4369f3
  checks: "DELIVERY-LOSS-002#1"
  reason: every acknowledged message must arrive after the broker is killed
  link: DELIVERY-LOSS-002
