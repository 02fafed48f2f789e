#!/bin/sh
docker stack deploy -c compose.yml shop
docker service update --replicas 3 shop_bus
