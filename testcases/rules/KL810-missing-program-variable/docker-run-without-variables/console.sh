#!/bin/sh
docker run -p 8080:8080 redpandadata/console:v2.8.0
