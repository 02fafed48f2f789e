#!/bin/sh
kafka-storage.sh format -t 8vXq1nJpTgKc5dZrWm0bYQ -c server.properties
kafka-server-start.sh server.properties
