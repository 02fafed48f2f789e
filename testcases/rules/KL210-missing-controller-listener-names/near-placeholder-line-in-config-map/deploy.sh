#!/bin/sh
envsubst < kafka.yaml | kubectl apply -f -
