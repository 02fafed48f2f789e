kafka-topics.sh --bootstrap-server localhost:9092 --create --topic videos --config max.message.bytes=9000000
