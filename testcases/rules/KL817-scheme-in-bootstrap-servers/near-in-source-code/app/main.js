const { Kafka } = require("kafkajs");
const kafka = new Kafka({ brokers: ["bus:9092"] });
