class Shop {
  @KafkaListener(topics = "orders")
  void take(String order) {}
}
