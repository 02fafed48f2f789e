services:
  bus:
    image: apache/kafka:4.1.0
    volumes:
      - ./server.properties:/mnt/shared/config/server.properties
