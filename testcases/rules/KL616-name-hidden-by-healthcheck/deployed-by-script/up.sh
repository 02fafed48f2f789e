#!/bin/bash
docker stack deploy -c docker-compose.yml shop
