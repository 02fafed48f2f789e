- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - firewalld:
        rich_rule: rule family="ipv4" source address="10.2.0.0/24" port port="9092-9093" protocol="tcp" accept
        state: enabled
