spring.kafka.bootstrap-servers: localhost:6092
---
spring.config.activate.on-profile: prod
spring.kafka.streams.replication-factor: 3
