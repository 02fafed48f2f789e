FROM eclipse-temurin
COPY target/app.jar .
