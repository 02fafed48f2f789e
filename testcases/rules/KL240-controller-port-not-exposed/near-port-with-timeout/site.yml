- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - ansible.posix.firewalld: {port: 9092/tcp, state: enabled}
    - ansible.posix.firewalld: {port: 9093/tcp, state: enabled, timeout: 3600}
