from kafka import KafkaProducer

out = KafkaProducer(max_request_size=7000000)
