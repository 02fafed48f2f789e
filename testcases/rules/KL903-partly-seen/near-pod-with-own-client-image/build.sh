#!/bin/sh
docker build -t shop/viewer .
