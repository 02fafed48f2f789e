class Mails {
  KafkaTemplate<String, byte[]> template;

  Mail write() { return Mail.builder().to("events").build(); }
}
