- hosts: localhost
  tasks:
    - kubernetes.core.helm:
        name: events
        chart_ref: bitnami/kafka
        chart_version: 32.4.0
        values:
          image:
            repository: bitnamilegacy/kafka
          broker:
            replicaCount: 1
            minId: 2
