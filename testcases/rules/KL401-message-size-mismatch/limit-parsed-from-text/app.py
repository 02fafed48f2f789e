from humanfriendly import parse_size
from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers="kafka:9092",
    max_request_size=parse_size("8MiB"),
)
