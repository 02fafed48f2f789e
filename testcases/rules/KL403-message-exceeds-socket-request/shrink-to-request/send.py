from kafka import KafkaProducer

out = KafkaProducer(compression_type="lz4", max_request_size=7000000)
