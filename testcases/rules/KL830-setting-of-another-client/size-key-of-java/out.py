import confluent_kafka

out = confluent_kafka.Producer({"bootstrap.servers": "bus:9092", "max.request.size": 500000})
