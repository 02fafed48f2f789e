#!/bin/sh
# chown 1000 data/kafka
sudo chown -R www-data /var/www/site
docker compose up -d
