#!/bin/bash
sed -i "s/^node.id=.*/node.id=$NODE/" "$1"
bin/kafka-storage.sh format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$1"
exec bin/kafka-server-start.sh "$1"
