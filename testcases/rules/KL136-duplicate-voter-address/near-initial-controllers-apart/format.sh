#!/bin/sh
VOTERS="1@oak:9093:$1,2@elm:9093:$2,3@ash:9093:$3"
ssh oak kafka-storage.sh format -t Zm9yZXN0LW9mLW5vZGVzMQ -c oak.properties --initial-controllers "$VOTERS"
ssh elm kafka-storage.sh format -t Zm9yZXN0LW9mLW5vZGVzMQ -c elm.properties --initial-controllers "$VOTERS"
ssh ash kafka-storage.sh format -t Zm9yZXN0LW9mLW5vZGVzMQ -c ash.properties --initial-controllers "$VOTERS"
