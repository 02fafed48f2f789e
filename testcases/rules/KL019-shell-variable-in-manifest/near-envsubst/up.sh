#!/bin/sh
envsubst < log.yaml | kubectl apply -f -
