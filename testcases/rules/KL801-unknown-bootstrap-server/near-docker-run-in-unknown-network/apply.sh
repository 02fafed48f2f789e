#!/bin/sh
docker run --rm --network "$NETWORK" example/topology:1 apply --brokers bus:9092
