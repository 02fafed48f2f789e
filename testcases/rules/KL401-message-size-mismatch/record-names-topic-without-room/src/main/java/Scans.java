import java.util.Properties;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.ByteArraySerializer;

class Scans {
    static Producer<byte[], byte[]> producer() {
        var props = new Properties();
        props.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
        props.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 8000000);
        return new KafkaProducer<>(props, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static void upload(Producer<byte[], byte[]> producer, byte[] scan) {
        var record = new ProducerRecord<byte[], byte[]>("scans", scan);
        producer.send(record);
    }
}
