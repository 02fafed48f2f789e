import os

from kafka import KafkaProducer

SASL_MECHANISM = "SCRAM-SHA-512"

producer = KafkaProducer(
    bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
    security_protocol="SASL_PLAINTEXT",
    sasl_plain_username="reports",
    sasl_plain_password=os.environ["PASSWORD"],
    sasl_mechanism=SASL_MECHANISM
)
