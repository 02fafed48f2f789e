@Configuration
class Topics {
  @Bean
  NewTopic orders() {
    return TopicBuilder.name("orders").partitions(6).replicas(3).build();
  }
}
