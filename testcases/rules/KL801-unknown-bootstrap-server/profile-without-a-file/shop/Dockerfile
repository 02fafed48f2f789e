FROM eclipse-temurin:21
COPY shop.jar /
CMD ["java", "-jar", "/shop.jar"]
