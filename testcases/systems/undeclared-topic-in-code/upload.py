from kafka import KafkaProducer

out = KafkaProducer(bootstrap_servers="localhost:9092", max_request_size=9000000)
out.send("videos", video)
out.send("previews", preview)
