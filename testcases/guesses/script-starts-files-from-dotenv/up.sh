#!/bin/sh
ROLES=broker,controler docker compose up -d
