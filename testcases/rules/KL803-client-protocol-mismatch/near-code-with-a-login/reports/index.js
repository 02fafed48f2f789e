const { Kafka } = require("kafkajs")

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), sasl: { mechanism: "plain", username: "reports", password: process.env.SECRET } })
kafka.producer().connect()
