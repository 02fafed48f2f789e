from kafka import KafkaProducer

out = KafkaProducer(bootstrap_servers="localhost:9092")
