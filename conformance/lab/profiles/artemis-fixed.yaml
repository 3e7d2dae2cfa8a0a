# Artemis with auto-creation off. The lab declares these destinations in its broker.xml.
name: artemis-fixed
title: Artemis 2.57.0, no auto-creation
host: localhost
destinations:
  queues: [
    q1, q2, q3, q4, q5, q6, q7, q8, q9, q10, q11, q12, q13, q14, q15, q16, q17, q18, q19, q20, q21, q22, q23, q24, q25, q26, q27, q28, q29,
    q30, q31, q32, q33, q34, q35, q36, q37, q38, q39, q40, q41, q42, q43, q44, q45, q46, q47, q48, q49, q50, q51, q52, q53, q54, q55, q56,
    q57, q58, q59, q60, q61, q62, q63, q64, q65, q66, q67, q68, q69, q70, q71, q72, q73, q74, q75, q76, q77, q78, q79, q80
  ]
  topics: [
    topic.1, topic.2, topic.3, topic.4, topic.5, topic.6, topic.7, topic.8, topic.9, topic.10, topic.11, topic.12, topic.13, topic.14,
    topic.15, topic.16, topic.17, topic.18, topic.19, topic.20, topic.21, topic.22, topic.23, topic.24, topic.25, topic.26, topic.27,
    topic.28, topic.29, topic.30, topic.31, topic.32, topic.33, topic.34, topic.35, topic.36, topic.37, topic.38, topic.39, topic.40,
    topic.41, topic.42, topic.43, topic.44, topic.45, topic.46, topic.47, topic.48, topic.49, topic.50, topic.51
  ]
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/artemis-fixed.yaml
