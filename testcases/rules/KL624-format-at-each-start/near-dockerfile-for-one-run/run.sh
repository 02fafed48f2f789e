#!/bin/bash
docker build -t mykafka .
docker run --rm -p 9092:9092 mykafka
