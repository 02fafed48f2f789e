import os
from kafka import KafkaConsumer

for message in KafkaConsumer("orders", bootstrap_servers=os.getenv("BROKER", "localhost:9092")):
    print(message.value)
