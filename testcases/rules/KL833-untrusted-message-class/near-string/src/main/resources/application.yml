spring:
  application:
    name: billing
  kafka:
    bootstrap-servers: localhost:9092
    consumer:
      auto-offset-reset: earliest
      group-id: billing
      value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
