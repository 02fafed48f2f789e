from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers="kafka:9092",
    max_request_size=8000000,
)
