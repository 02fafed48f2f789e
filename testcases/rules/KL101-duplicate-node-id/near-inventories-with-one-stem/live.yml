kafka:
  hosts:
    bus1: {id: 1}
    bus2: {id: 2}
    bus3: {id: 3}
  vars:
    kafka_version: 4.1.0
