FROM eclipse-temurin:25-jre
COPY target/app.jar /app.jar
ENV SPRING_PROFILES_ACTIVE=docker
ENTRYPOINT ["java", "-jar", "/app.jar"]
