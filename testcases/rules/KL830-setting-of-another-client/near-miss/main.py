from confluent_kafka import Consumer

consumer = Consumer({
    "bootstrap.servers": "kafka.example.net:9092",
    "group.id": "shop",
})
