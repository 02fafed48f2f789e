#!/bin/bash
if [ "$1" = production ]; then
  cd /srv/shop
else
  cd /srv/trial
fi
git pull
docker compose up -d
