#!/bin/sh
docker build -t acme/mq:2 broker
