services:
  kafka:
    extends:
      file: ../base/compose.yml
      service: kafka
volumes:
  events:
