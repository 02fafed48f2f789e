FROM eclipse-temurin:21-jre
COPY target/app.jar /app.jar
COPY start.sh /
ENTRYPOINT ["/start.sh"]
