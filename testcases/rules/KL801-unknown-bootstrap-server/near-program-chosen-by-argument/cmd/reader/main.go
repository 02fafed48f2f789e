package main

import "github.com/segmentio/kafka-go"

var brokers = kafka.TCP(setting("KAFKA_BROKERS", "localhost:9092"))
