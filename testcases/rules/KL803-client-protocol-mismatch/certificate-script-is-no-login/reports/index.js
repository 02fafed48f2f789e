const { Kafka } = require("kafkajs")

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") })
kafka.producer().connect()
