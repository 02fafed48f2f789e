import org.apache.kafka.clients.producer.KafkaProducer;
class Till { Object p = new KafkaProducer<>(Shared.kafka()); }
