services:
  oak:
    image: apache/kafka:4.1.0
    volumes: ["~/shop/kafka/settings:/mnt/shared/config"]
  elm:
    image: apache/kafka:4.1.0
    volumes: ["~/shop/kafka/settings:/mnt/shared/config"]
  ash:
    image: apache/kafka:4.1.0
    volumes: ["~/shop/kafka/settings:/mnt/shared/config"]
