CREATE TABLE orders (id STRING) WITH (
  'connector' = 'kafka',
  'topic' = 'orders',
  'bootstrap.servers' = 'kafka:9092',
  'format' = 'json'
);
