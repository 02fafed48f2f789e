from queue_client import producer

producer.send("readings", b"1")
