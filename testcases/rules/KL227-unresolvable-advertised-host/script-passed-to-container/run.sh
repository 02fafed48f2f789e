#!/bin/sh
docker exec -i kafka sh < topics.sh
