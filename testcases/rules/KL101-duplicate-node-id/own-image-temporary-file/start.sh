#!/bin/bash
new=$(mktemp)
sed "s/^node.id=.*/node.id=$NODE/" "$1" > "$new"
mv "$new" "$1"
bin/kafka-storage.sh format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$1"
exec bin/kafka-server-start.sh "$1"
