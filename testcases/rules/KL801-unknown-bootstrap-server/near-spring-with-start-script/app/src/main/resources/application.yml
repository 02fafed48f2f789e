spring:
  kafka:
    consumer:
      group-id: a
