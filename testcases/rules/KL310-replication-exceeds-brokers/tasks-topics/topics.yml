- hosts: localhost
  tasks:
    - command:
        argv: [kafka-topics.sh, --bootstrap-server, "10.2.0.1:9092", --create, --topic, "{{ item.name }}", --replication-factor, "{{ item.copies }}"]
      loop: [{name: carts, copies: 3}, {name: orders, copies: 4}]
