#!/bin/bash
grep kafka /etc/hosts | cut -f1 -d\ 
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c /etc/kafka/server.properties
