#!/bin/bash
java -jar /site/enrol.jar "$1"
bin/kafka-storage.sh format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$1"
exec bin/kafka-server-start.sh "$1"
