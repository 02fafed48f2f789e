#!/bin/sh
bin/kafka-storage.sh format -t <the cluster id> -c server.properties
