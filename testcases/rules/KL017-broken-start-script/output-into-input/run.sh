#!/bin/sh
grep -v ^log.dirs server.properties > server.properties
kafka-server-start.sh server.properties
