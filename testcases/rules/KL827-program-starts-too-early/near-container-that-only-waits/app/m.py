import os
from flask import Flask
from kafka import KafkaProducer
def make():
    return KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"])
producer = make()
app = Flask(__name__)
