#!/bin/sh
/opt/kafka/bin/kafka-server-start.sh -daemon server.properties
