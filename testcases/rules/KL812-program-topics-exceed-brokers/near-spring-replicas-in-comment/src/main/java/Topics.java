@Configuration
class Topics {
  @Bean
  NewTopic orders() {
    return TopicBuilder.name("orders").replicas(1).build(); // in production: .replicas(3)
  }
}
