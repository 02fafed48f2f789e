module.exports = { port: 3000, kafka: { brokers: ['localhost:9092'] } };
