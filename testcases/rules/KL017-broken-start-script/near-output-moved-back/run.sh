#!/bin/sh
grep -v ^log.dirs server.properties > next
mv next server.properties
kafka-server-start.sh server.properties
