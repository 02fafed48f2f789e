from kafka import KafkaProducer

out = KafkaProducer(compression_type="zstd", max_request_size=20000000)
