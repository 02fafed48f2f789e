#!/bin/bash
sleep 5
exec /etc/confluent/docker/run
