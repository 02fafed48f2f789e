#!/bin/sh
rm -rf /tmp/build
kafka-storage.sh format -t "$(kafka-storage.sh random-uuid)" -c server.properties
