import os

from kafka import KafkaProducer

UPLOAD_MB = int(os.getenv("UPLOAD_MB", "8"))

producer = KafkaProducer(
    bootstrap_servers="kafka:9092",
    max_request_size=UPLOAD_MB * 1000 * 1000,
)
