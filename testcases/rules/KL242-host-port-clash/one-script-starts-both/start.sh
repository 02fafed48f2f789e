#!/bin/sh
bin/kafka-server-start.sh -daemon server.properties
bin/kafka-server-start.sh -daemon second.properties
