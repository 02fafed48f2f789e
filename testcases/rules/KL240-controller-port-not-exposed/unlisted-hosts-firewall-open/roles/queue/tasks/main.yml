- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
- community.general.ufw: {rule: allow, port: "{{ item }}", proto: tcp}
  loop: [22, 9092, "{{ quorum_port }}"]
- community.general.ufw: {state: enabled, policy: deny}
