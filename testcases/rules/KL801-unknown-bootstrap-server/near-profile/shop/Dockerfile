FROM eclipse-temurin:21-jre
COPY target/quarkus-app /app
CMD ["java", "-jar", "/app/quarkus-run.jar"]
