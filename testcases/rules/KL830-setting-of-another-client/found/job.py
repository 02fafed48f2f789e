from pyspark.sql import SparkSession

spark = SparkSession.builder.getOrCreate()
orders = spark.readStream.format("kafka") \
    .option("bootstrap.servers", "kafka:9092") \
    .option("subscribe", "orders").load()
