#!/bin/sh
docker run --rm --network shop_default example/topology:1 apply --brokers bus:9092
