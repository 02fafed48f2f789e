services:
  kafka:
    build: kafka
