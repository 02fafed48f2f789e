kafka_host: localhost
kafka_port: 9092
