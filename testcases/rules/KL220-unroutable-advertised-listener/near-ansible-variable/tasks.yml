- name: configure the broker
  ansible.builtin.copy:
    dest: /opt/kafka/config/server.properties
    content: |
      process.roles=broker,controller
      node.id={ kafka_id }
      controller.quorum.voters=1@10.0.0.1:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      advertised.listeners=PLAINTEXT://{{ ansible_host }}:9092
      log.dirs=/var/lib/kafka
