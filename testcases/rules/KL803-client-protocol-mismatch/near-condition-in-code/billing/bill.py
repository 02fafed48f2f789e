import os
from kafka import KafkaProducer

options = {}
if os.environ.get("SECURE"):
    options = dict(security_protocol="SASL_SSL", sasl_mechanism="SCRAM-SHA-512")
producer = KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"], **options)
