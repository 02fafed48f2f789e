#!/bin/sh
docker compose run --rm oak /opt/kafka/bin/kafka-storage.sh format -g -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /etc/oak.properties
