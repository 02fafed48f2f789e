package shop

type Config struct {
	KafkaBrokers string // such as "localhost:9092"
}
