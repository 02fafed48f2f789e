from kafka import KafkaProducer

out = KafkaProducer(bootstrap_servers="localhost:9092", compression_type="zstd", max_request_size=10485880)
