#!/bin/sh
make settings
kafka-server-start.sh server.properties
