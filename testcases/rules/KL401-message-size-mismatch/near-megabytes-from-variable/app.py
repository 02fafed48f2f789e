import os

from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers="kafka:9092",
    max_request_size=int(os.getenv("MAX_REQUEST_MB", "8")) * 1000 * 1000,
)
