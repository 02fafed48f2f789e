#!/bin/sh
kafka-storage.sh format --ignore-formatted -t Mx4tG0nVQ7e2rWb9ZyHcuA -c server.properties --initial-controllers 1@mq1:9093:JEXY6aqzQY-32P5TStzaFg,2@mq2:9093:MvDxzVmcRsaTz33bUuRU6A,3@mq3:9093:07R5amHmR32VDA6jHkGbTA
