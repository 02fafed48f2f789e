FROM maven:3
COPY api /src
CMD ["mvn","-f","/src","spring-boot:run"]
