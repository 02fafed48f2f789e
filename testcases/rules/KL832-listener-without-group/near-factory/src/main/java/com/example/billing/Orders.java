package com.example.billing;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Orders {

    @KafkaListener(topics = "orders")
    public void on(String order) {
        System.out.println(order);
    }
}
