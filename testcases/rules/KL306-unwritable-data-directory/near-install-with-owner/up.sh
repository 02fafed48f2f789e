#!/bin/bash
set -e
sudo install -d -o 1000 -g 1000 data
docker compose up -d
