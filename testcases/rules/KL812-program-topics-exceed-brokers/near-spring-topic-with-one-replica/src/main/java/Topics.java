@Configuration
class Topics {
  @Bean
  NewTopic orders() {
    return new NewTopic("orders", 6, (short) 1);
  }
}
