import os
from kafka import KafkaConsumer

for record in KafkaConsumer("jobs", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"]):
    print(record.value)
