services:
  kafka:
    image: apache/kafka:4.1.0
    entrypoint: [bash, /start.sh]
    volumes:
      - ./start.sh:/start.sh
      - ./base.properties:/base.properties
      - data:/var/lib/kafka/data
volumes:
  data:
