package com.x;
import org.springframework.kafka.annotation.KafkaListener;
@org.springframework.stereotype.Component
public class L {
  @KafkaListener(topics = "orders")
  public void on(String m) { }
}
