package main

import "github.com/IBM/sarama"

func main() {
	config := sarama.NewConfig()
	config.Net.SASL.User = "shop"
	config.Net.SASL.Password = "elm-Leaf-31"
	sarama.NewClient([]string{"bus:9094"}, config)
}
