services:
  kafka:
    image: apache/kafka:4.0.0
    env_file: shop.env
  cache:
    image: valkey/valkey:8
    env_file: shop.env
