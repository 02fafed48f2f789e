from confluent_kafka import Producer
from config import KAFKA_BROKERS

Producer({"bootstrap.servers": KAFKA_BROKERS})
