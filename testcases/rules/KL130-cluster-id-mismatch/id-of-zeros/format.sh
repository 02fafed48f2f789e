#!/bin/sh
kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c kafka-1/server.properties
kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c kafka-2/server.properties
kafka-storage.sh format -t 0000000000000000000000 -c kafka-3/server.properties
