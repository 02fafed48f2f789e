package com.x;
import org.springframework.context.annotation.*;
import org.springframework.boot.autoconfigure.kafka.*;
@Configuration
public class K {
 @Bean DefaultKafkaProducerFactoryCustomizer login() {
  return f -> f.updateConfigs(java.util.Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"app\" password=\"s3cr3tpw\";"));
 }
}
