FROM eclipse-temurin:21
COPY target/shop.jar /app.jar
CMD ["java","-jar","/app.jar"]
