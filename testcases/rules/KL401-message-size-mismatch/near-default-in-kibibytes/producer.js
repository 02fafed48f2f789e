const Kafka = require('node-rdkafka');

const producer = new Kafka.Producer({
  'metadata.broker.list': 'kafka:9092',
  'message.max.bytes': (process.env.UPLOAD_KIB || 8192) * 1024,
});
