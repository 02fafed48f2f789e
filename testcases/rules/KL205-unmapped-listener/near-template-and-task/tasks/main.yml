- ansible.builtin.lineinfile:
    path: /etc/kafka/server.properties
    line: "{{ item }}"
  loop: "{{ more }}"
