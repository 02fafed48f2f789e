spring:
  kafka:
    properties:
      schema:
        registry:
          url: http://schemas.example.net:8081
