topics:
  script:
    - kafka-topics.sh --bootstrap-server kafka1.prod.example.com:9092 --create --if-not-exists --topic orders --partitions 6 --replication-factor 3
