import os
from kafka import KafkaProducer

KafkaProducer(bootstrap_servers=os.getenv("BROKERS", "localhost:9092"))
