package com.example.billing;

import com.example.events.Order;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Orders {

    @KafkaListener(topics = "orders")
    public void on(Order order) {
        System.out.println(order);
    }
}
