from confluent_kafka.admin import AdminClient, NewTopic
from pyflink.table import *
admin = AdminClient({"bootstrap.servers": "kafka:9092"})
admin.create_topics([NewTopic("o", 1, 1)])["o"].result()
t = TableEnvironment.create(EnvironmentSettings.in_streaming_mode())
t.execute_sql("""CREATE TABLE o (id STRING) WITH (
 'connector' = 'kafka', 'topic' = 'o',
 'properties.bootstrap.servers' = 'kafka:9092', 'format' = 'json')""")
