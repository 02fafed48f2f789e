import org.springframework.kafka.core.KafkaTemplate;

class Events {
  KafkaTemplate<String, byte[]> template;

  void store(String name, byte[] body) { template.send("events", body); }
}
