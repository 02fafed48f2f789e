module shop

require github.com/confluentinc/confluent-kafka-go/v2 v2.3.0
