#!/bin/sh
kafka-server-start.sh server.properties
