#!/bin/bash
docker stack deploy -c compose.yml depot
