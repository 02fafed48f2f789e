services:
  kafka:
    image: ubuntu/kafka:3.9-24.04_edge
    command: /config/kraft.properties
    volumes:
      - ./kraft.properties:/config/kraft.properties
