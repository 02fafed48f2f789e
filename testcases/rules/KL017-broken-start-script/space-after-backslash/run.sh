#!/bin/bash
sudo docker run -d --name broker \ 
  -p 9092:9092 \
  apache/kafka:4.1.0
