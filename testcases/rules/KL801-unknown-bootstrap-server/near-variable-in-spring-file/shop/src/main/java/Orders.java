class Orders {
    @KafkaListener(topics = "orders")
    void take(String order) {}
}
