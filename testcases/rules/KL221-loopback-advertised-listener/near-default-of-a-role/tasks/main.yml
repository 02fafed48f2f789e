- name: Configure Kafka
  ansible.builtin.template:
    src: server.properties.j2
    dest: /etc/kafka/server.properties
