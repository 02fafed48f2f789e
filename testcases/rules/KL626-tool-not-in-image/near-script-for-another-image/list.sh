#!/bin/sh
docker exec bus kafka-topics --bootstrap-server localhost:9092 --list
