kafka_host: localhost
