- hosts: kafka
  vars:
    kafka_defaults:
      topics: {replicas: 3, min_isr: 2}
    kafka_overrides:
      topics: {replicas: 2}
    kafka: "{{ kafka_defaults | combine(kafka_overrides, recursive=true) }}"
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
