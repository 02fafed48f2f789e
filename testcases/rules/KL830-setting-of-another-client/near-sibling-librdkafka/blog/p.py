from confluent_kafka import Producer
Producer(read_config("client.properties"))
