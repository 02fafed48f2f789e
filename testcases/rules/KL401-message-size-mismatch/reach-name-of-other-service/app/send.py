from kafka import KafkaProducer

out = KafkaProducer(bootstrap_servers="archive:9092", max_request_size=7000000)
