# With one of the other two: -f docker-compose-base.yml -f docker-compose-kafka.yml
services:
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    networks: [backend]
networks:
  backend:
