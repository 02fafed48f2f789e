app:
  upload-limit: 900000
spring:
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      properties:
        max.request.size: ${app.upload-limit:8000000}
