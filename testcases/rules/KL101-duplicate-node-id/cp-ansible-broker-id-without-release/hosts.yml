kafka_controller:
  hosts:
    quorum[1:3].orders.internal:
kafka_broker:
  hosts:
    kafka1.orders.internal:
      broker_id: 1
    kafka2.orders.internal:
      broker_id: 2
    kafka3.orders.internal:
      broker_id: 2
