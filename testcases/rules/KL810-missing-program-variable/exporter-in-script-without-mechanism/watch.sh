#!/bin/sh
kafka_exporter --kafka.server=mq.example.net:9092 --sasl.enabled --sasl.username=watch --sasl.password="$WORD"
