class Shop {
  Object settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getProperty("bus"));
  KafkaTemplate<String, String> orders;
}
