import os
from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
    sasl_mechanism="PLAIN",
    sasl_plain_username="billing",
    sasl_plain_password="Siskin-31",
)
