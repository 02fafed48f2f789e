services:
  connect:
    image: quay.io/debezium/connect:3.0
    environment:
      - BOOTSTRAP_SERVERS=kafka:9092
      - GROUP_ID=w
      - CONFIG_STORAGE_TOPIC=c
      - OFFSET_STORAGE_TOPIC=o
      - STATUS_STORAGE_TOPIC=s
    profiles: [b]
    depends_on: [registry]
    ports: ["8083:8083"]
    volumes: ["./b:/kafka/connect/b"]
