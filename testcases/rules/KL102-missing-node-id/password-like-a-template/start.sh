#!/bin/sh
bin/kafka-server-start.sh broker.properties
