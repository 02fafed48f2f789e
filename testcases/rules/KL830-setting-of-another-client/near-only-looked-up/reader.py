from confluent_kafka import Consumer


def connect(settings):
    settings.pop("sasl.jaas.config", None)
    if "ssl.truststore.location" in settings:
        del settings["ssl.truststore.location"]
    return Consumer(settings)
