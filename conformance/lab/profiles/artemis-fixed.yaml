# Artemis with auto-creation off. The lab declares these destinations in its broker.xml.
name: artemis-fixed
title: Artemis 2.57.0, no auto-creation
host: localhost
destinations:
  queues: [
    q1, q2, q3, q4, q5, q6, q7, q8, q9, q10, q11, q12, q13, q14, q15, q16, q17, q18, q19, q20, q21, q22, q23, q24
  ]
  topics: [
    topic.1, topic.2, topic.3, topic.4, topic.5, topic.6, topic.7, topic.8, topic.9
  ]
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/artemis-fixed.yaml
