from kafka import KafkaProducer
KafkaProducer(bootstrap_servers="localhost:9092")
