#!/bin/sh
/opt/kafka_2.13-3.9.1/bin/kafka-storage.sh format -t 8vXq1nJpTgKc5dZrWm0bYQ -c server.properties \
  --add-scram 'SCRAM-SHA-512=[name=admin,password=sea-salt]'
