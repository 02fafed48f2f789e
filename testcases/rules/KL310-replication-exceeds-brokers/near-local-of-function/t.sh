#!/bin/bash
r=1
prod() { local r=3; echo $r; }
n=a; kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "$n" --replication-factor "$r"
