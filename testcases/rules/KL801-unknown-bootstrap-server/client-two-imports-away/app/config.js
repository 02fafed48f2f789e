module.exports = { kafka: { brokers: ["localhost:9092"] } };
