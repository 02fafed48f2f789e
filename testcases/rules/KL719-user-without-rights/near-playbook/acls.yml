- hosts: kafka
  tasks:
    - name: rights of the shop
      community.general.kafka_acl:
        acl_resource_type: topic
        name: orders
        acl_principal: User:shop
        acl_operation: all
        acl_permission: allow
        bootstrap_servers: kafka:9092
