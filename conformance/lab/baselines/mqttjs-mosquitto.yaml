target: mqttjs-mosquitto
version: 5.17.0 on mosquitto 2.0.11
entries: []
