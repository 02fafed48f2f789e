#!/bin/sh
docker network create logs
docker run -d --name log1 --network logs --env-file all.env --env-file log1.env apache/kafka:3.9.1
docker run -d --name log2 --network logs --env-file all.env --env-file log2.env apache/kafka:3.9.1
docker run -d --name log3 --network logs --env-file all.env --env-file log2.env apache/kafka:3.9.1
