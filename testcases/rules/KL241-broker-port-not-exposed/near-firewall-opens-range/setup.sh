#!/bin/sh
ufw allow 9092:9093/tcp
ufw enable
