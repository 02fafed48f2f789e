#!/bin/sh
cat broker.properties ids.properties | envsubst > /etc/kafka/server.properties
