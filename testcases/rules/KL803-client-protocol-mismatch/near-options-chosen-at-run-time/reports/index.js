const { Kafka } = require("kafkajs")

const cloud = { brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), ssl: true }
const local = { brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") }
const kafka = new Kafka(process.env.CLOUD ? cloud : local)
kafka.producer().connect()
