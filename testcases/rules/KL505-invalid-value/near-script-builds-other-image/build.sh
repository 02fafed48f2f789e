#!/bin/sh
docker build -t trial/mq:2 broker
