module app

require github.com/IBM/sarama v1.45.0
