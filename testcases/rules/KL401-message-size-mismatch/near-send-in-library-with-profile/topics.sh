kafka-topics.sh --bootstrap-server localhost:9092 --create --topic photos --config max.message.bytes=4000000
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic events
