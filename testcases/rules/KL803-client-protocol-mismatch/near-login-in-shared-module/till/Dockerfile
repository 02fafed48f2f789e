FROM eclipse-temurin:21
COPY target/till.jar /till.jar
CMD ["java","-jar","/till.jar"]
