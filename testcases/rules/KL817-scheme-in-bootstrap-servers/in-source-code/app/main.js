const { Kafka } = require("kafkajs");
const kafka = new Kafka({ brokers: ["PLAINTEXT://bus:9092"] });
