#!/bin/sh
kafka-topics --bootstrap-server localhost:9092 --create --topic orders
