package com.example.common;
@Configuration
public class KafkaConfig {
    @Bean
    public ConsumerFactory<String, String> consumerFactory(KafkaProperties p) {
        Map<String, Object> c = p.buildConsumerProperties();
        c.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
        return new DefaultKafkaConsumerFactory<>(c);
    }
}
