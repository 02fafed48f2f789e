const { Kafka } = require("kafkajs");
const config = require("./config");
new Kafka(config.kafka);
