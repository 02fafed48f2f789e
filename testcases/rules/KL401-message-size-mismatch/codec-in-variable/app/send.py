from kafka import KafkaProducer
from settings import codec

out = KafkaProducer(bootstrap_servers="queue:9092", compression_type=codec, max_request_size=3000000)
