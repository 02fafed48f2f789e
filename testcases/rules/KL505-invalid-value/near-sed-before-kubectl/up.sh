#!/bin/sh
sed "s/THREAD_COUNT/$1/" log.yaml | kubectl apply -f -
