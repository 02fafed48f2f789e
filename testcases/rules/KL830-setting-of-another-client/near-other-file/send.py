from confluent_kafka import Producer

with open("librdkafka.properties") as lines:
    conf = dict(line.strip().split("=", 1) for line in lines)
producer = Producer(conf)
