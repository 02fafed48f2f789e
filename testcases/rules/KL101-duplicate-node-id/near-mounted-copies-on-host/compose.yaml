services:
  oak:
    image: apache/kafka:4.1.0
    volumes: ["~/oak/kafka/settings:/mnt/shared/config"]
  elm:
    image: apache/kafka:4.1.0
    volumes: ["~/elm/kafka/settings:/mnt/shared/config"]
  ash:
    image: apache/kafka:4.1.0
    volumes: ["~/ash/kafka/settings:/mnt/shared/config"]
