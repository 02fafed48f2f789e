#!/bin/sh
docker run -p 9000:9000 -e KAFKA_BROKERCONNECT=kafka.example.org:9092 obsidiandynamics/kafdrop:4.1.0
docker run edenhill/kcat:1.7.1 -e -p 0 -b kafka.example.org:9092 -t orders
