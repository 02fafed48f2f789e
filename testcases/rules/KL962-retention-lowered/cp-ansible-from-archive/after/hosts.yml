all:
  vars:
    installation_method: archive
    kafka_broker_custom_properties:
      log.retention.hours: 48
kafka_controller:
  hosts:
    quorum[1:3].orders.internal:
kafka_broker:
  hosts:
    kafka[1:3].orders.internal:
