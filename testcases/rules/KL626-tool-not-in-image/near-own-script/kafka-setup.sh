#!/bin/sh
kafka-topics --bootstrap-server kafka:9092 --create --if-not-exists --topic orders
