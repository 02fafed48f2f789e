services:
  kafka:
    image: apache/kafka:4.0.0
    volumes:
      - ./server.properties:/mnt/shared/config/server.properties
      - data:/var/lib/kafka/data
volumes:
  data: {}
