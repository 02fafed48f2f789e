services:
  kafka:
    build: kafka
    dns: 10.0.0.2
