def send(servers):
    """Sends to Kafka.

    servers: such as "localhost:9092"
    """
