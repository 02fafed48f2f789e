#!/bin/sh
export SPRING_KAFKA_BOOTSTRAP_SERVERS=$KAFKA_BOOTSTRAP_SERVERS
exec java -jar /app.jar
