#!/bin/bash
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c "$(hostname)/server.properties" --initial-controllers 1@192.168.7.1:9093:JEXY6aqzQY-32P5TStzaFg,3@192.168.7.2:9093:MvDxzVmcRsaTz33bUuRU6A,2@192.168.7.3:9093:07R5amHmR32VDA6jHkGbTA
