#!/bin/sh
/opt/kafka_exporter-1.2.0.linux-amd64/kafka_exporter --kafka.server=mq.example.net:9092 --sasl.enabled --sasl.username=watch --sasl.password="$WORD"
