package com.example

@Component
class Orders {
    @KafkaListener(topics = ["orders"])
    fun on(order: String) = println(order)
}
