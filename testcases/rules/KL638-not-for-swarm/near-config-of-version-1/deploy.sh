#!/bin/bash
docker-compose config | docker stack deploy -c - depot
