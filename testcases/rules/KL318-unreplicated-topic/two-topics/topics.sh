kafka-topics.sh --bootstrap-server kafka-1:9092 --create --topic orders --replication-factor 1
kafka-topics.sh --bootstrap-server kafka-1:9092 --create --topic bills --replication-factor 1
