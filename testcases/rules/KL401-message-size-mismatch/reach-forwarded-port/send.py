from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers="localhost:19092",
    max_request_size=8000000,
)
