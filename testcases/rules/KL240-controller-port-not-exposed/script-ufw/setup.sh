#!/bin/bash
for port in 22 9092; do
  sudo ufw allow "$port/tcp"
done
sudo ufw --force enable
