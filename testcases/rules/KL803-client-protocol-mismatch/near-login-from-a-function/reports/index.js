const { Kafka } = require("kafkajs")

function credentials() {
  return JSON.parse(require("fs").readFileSync("/app/account.json"))
}

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), sasl: credentials() })
kafka.producer().connect()
