#!/bin/bash
env | grep ^MQ_ | while IFS== read -r name value; do
  echo "$(echo "${name#MQ_}" | tr A-Z_ a-z.)=$value"
done > "$1"
bin/kafka-storage.sh format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$1"
exec bin/kafka-server-start.sh "$1"
