import org.springframework.kafka.core.KafkaTemplate;

class Photos {
  KafkaTemplate<String, byte[]> template;

  void store(String name, byte[] body) { template.send("photos", body); }
}
