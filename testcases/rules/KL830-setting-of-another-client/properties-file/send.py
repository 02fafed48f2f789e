from confluent_kafka import Producer

with open("client.properties") as lines:
    conf = dict(line.strip().split("=", 1) for line in lines)
producer = Producer(conf)
