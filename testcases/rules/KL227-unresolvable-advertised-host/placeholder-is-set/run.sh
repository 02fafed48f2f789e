#!/bin/sh
KAFKA_BROKERS="$1" java -jar app.jar
