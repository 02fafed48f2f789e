FROM eclipse-temurin:21
COPY target/billing.jar /billing.jar
CMD ["java", "-jar", "/billing.jar"]
