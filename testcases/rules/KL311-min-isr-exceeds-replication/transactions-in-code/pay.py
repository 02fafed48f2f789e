from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": "localhost:6092", "transactional.id": "pay"})
