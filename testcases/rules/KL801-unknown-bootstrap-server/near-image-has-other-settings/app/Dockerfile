FROM eclipse-temurin:21-jre
COPY target/app.jar /app.jar
COPY docker.conf /config/application.properties
ENTRYPOINT ["java", "-jar", "/app.jar"]
