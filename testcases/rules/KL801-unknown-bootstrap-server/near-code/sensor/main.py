import os
from kafka import KafkaProducer

producer = KafkaProducer(bootstrap_servers=os.getenv("BROKER", "localhost:9092"))
