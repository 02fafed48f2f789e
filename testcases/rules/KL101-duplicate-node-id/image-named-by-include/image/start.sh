#!/bin/bash
sed -i "s/^node.id=.*/node.id=$NODE/; s/NAME/$HOSTNAME/" /app/server.properties
kafka-storage.sh format -g -t vvTwxwxrQIyWrI4zVGbz4Q -c /app/server.properties
exec kafka-server-start.sh /app/server.properties
