const { Kafka } = require("kafkajs")

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","),
  ssl: { rejectUnauthorized: false },
})
kafka.producer().connect()
