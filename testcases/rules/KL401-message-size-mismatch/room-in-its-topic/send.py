from kafka import KafkaProducer

out = KafkaProducer(bootstrap_servers="localhost:9092", max_request_size=7000000)
out.send("maps", b"")
