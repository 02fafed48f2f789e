from kafka.admin import NewTopic

maps = NewTopic("maps", 1, 1, topic_configs={"max.message.bytes": "7000000"})
