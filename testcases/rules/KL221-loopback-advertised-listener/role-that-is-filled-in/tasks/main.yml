- name: Open the ports
  community.general.ufw: {rule: allow, port: "9092:9093", proto: tcp}
- name: Configure Kafka
  ansible.builtin.template:
    src: server.properties.j2
    dest: /etc/kafka/server.properties
