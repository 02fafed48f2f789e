#!/bin/sh
kafka-server-start.sh ./conf/server.properties --override listeners=INNER://bus:9092,CONTROLLER://bus:9093
