#!/bin/sh
ulimit -n 100000
chown bus server.properties
grep node.id server.properties
kafka-server-start.sh server.properties
