package main

import "github.com/IBM/sarama"

func open(c *sarama.Config) (sarama.SyncProducer, error) {
	c.Producer.MaxMessageBytes = 7000000
	return sarama.NewSyncProducer(list("KAFKA_BROKERS", "localhost:9092"), c)
}
