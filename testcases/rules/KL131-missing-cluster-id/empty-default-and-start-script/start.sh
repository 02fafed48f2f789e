#!/bin/sh
BUS_ID=$(cat /etc/bus/id) docker compose up -d
