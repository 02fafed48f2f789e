#!/bin/bash
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c /opt/kafka/config/kraft/server.properties
cp /opt/kafka/config/kraft/server.properties /etc/kafka/server.properties
