#!/bin/sh
docker run --rm example/topology:1 apply --brokers bus:9092
