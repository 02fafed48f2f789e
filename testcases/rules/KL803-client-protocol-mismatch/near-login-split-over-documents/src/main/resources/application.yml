spring.kafka.properties:
  sasl.mechanism: PLAIN
  sasl.jaas.config: ${LOGIN}
---
spring.config.activate.on-profile: dev
spring.kafka.bootstrap-servers: localhost:6092
---
spring.config.activate.on-profile: live
spring.kafka.bootstrap-servers: bus.example.org:6092
spring.kafka.security.protocol: SASL_SSL
