spark.readStream.format("kafka").option("kafka.bootstrap.servers", "kafka:9092")
