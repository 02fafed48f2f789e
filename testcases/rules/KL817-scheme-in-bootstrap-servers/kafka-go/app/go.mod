module app

require github.com/segmentio/kafka-go v0.4.48
