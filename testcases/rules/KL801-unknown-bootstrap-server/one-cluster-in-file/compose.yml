services:
  log:
    image: apache/kafka:4.0.0
    ports: ["9092:9092"]
  shop:
    image: example.org/shop:1
    volumes: ["./shop.toml:/etc/shop.toml"]
