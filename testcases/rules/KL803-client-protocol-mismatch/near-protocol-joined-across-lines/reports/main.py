import os

from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
    security_protocol="SASL_"
    + os.getenv("TRANSPORT", "PLAINTEXT"),
    sasl_mechanism="PLAIN",
    sasl_plain_username="reports",
    sasl_plain_password=os.environ["PASSWORD"],
)
