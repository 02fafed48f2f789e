import os

KAFKA_BROKERS = os.getenv("KAFKA_BROKERS", "localhost:9092")
PORT = 8000
