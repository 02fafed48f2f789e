const { Kafka } = require("kafkajs")
const { Pool } = require("pg")

const pool = new Pool({ host: "db.example.org", ssl: true })
const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") })
kafka.producer().connect()
