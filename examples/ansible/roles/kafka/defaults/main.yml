kafka_version: 4.1.0
kafka_controller_port: 9093
kafka_retention_hours: 24
