FROM eclipse-temurin:21
COPY target/*.jar app.jar
COPY entrypoint.sh /
ENTRYPOINT ["sh","/entrypoint.sh"]
