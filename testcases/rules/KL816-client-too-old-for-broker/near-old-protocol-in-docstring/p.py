from kafka import KafkaProducer
"""
Old brokers needed api_version=(0, 10, 1).
"""
p = KafkaProducer(bootstrap_servers="localhost:9092")
