#!/bin/sh
/opt/kafka_2.13-4.1.0/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
