#!/bin/bash
set -e
docker run -d --name kafka --env-file kafka.env apache/kafka:3.8.1
