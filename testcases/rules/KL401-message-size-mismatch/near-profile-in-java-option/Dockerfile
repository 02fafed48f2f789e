FROM eclipse-temurin:25
COPY target/scans.jar /scans.jar
ENTRYPOINT ["java", "-jar", "/scans.jar"]
