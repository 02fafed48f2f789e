#!/bin/sh
docker compose exec ksql ksql --execute "SHOW CONNECTORS;"
