const { Kafka } = require("kafkajs")

const kafka = new Kafka({ clientId: "till", brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), ssl: true })
kafka.producer().connect()
