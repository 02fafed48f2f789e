#!/bin/sh
kafka-storage.sh format -t q7RtWm2xSYuJ9dKcPz4aLg -c server.properties \
  --initial-controllers 1@kafka-a:9093:JEXY6aqzQY-32P5TStzaFg,2@kafka-b:9093:MvDxzVmcRsaTz33bUuRU6A,3@kafka-c:9093:07R5amHmR32VDA6jHkGbTA
