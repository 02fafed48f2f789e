#!/bin/sh
sleep 5
exec /etc/kafka/docker/run
