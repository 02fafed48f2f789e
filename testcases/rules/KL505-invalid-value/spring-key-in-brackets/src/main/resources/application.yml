spring.kafka:
  bootstrap-servers: bus:6092
  producer.properties[max.block.ms]: "45_000"
