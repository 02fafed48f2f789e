image: confluentinc/cp-kafka:7.9.0
