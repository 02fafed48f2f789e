#!/bin/bash
sudo docker run -d --name broker \ # for clients
  -p 9092:9092 \
  apache/kafka:4.1.0
