from confluent_kafka import Producer

out = Producer({"bootstrap.servers": "bus1:9092", "message.max.bytes": 500000})
