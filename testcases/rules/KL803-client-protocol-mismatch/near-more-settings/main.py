import json
from confluent_kafka import Producer

conf = {"bootstrap.servers": "localhost:9092"}
conf.update(json.load(open("login.json")))
producer = Producer(conf)
