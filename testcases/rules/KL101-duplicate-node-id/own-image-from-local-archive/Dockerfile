FROM eclipse-temurin:21-jre
ADD kafka.tgz /srv/
WORKDIR /srv
COPY node.properties .
COPY *.sh /usr/local/bin/
ENTRYPOINT ["start.sh"]
CMD ["node.properties"]
