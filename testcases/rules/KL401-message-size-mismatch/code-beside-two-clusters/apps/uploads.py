from kafka import KafkaProducer

uploads = KafkaProducer(max_request_size=6 * 1024 * 1024)
