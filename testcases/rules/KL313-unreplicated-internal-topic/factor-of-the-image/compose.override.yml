services:
  kafka-1:
    volumes: [kafka-1-data:/bitnami/kafka]
  kafka-2:
    volumes: [kafka-2-data:/bitnami/kafka]
  kafka-3:
    volumes: [kafka-3-data:/bitnami/kafka]
volumes:
  kafka-1-data:
  kafka-2-data:
  kafka-3-data:
