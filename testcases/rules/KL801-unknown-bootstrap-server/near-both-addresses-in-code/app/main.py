import os
from confluent_kafka import Producer
if not os.path.exists("/.dockerenv"):
    servers = "localhost:29092"
else:
    servers = "kafka:9092"
p = Producer({"bootstrap.servers": servers})
