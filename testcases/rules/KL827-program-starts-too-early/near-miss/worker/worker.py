import os
import time
from kafka import KafkaConsumer
from kafka.errors import NoBrokersAvailable

while True:
    try:
        consumer = KafkaConsumer("jobs", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"])
        break
    except NoBrokersAvailable:
        time.sleep(2)
