from kafka import KafkaProducer
from confluent_kafka.schema_registry import SchemaRegistryClient
p=KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"])
