package com.x;
import org.springframework.kafka.annotation.KafkaListener;
@org.springframework.stereotype.Component
public class L {
  @KafkaListener(topics = "orders", properties = {"spring.json.value.default.type=com.x.Order", "spring.json.use.type.headers=false"})
  public void on(Order m) { }
}
