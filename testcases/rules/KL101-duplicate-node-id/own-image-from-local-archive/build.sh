#!/bin/sh
docker build -t shop/mq .
