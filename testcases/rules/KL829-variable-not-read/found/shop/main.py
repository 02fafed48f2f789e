import os
from kafka import KafkaProducer

producer = KafkaProducer(bootstrap_servers=os.getenv("KAFKA_SERVER", "localhost:9092"), retries=5)
