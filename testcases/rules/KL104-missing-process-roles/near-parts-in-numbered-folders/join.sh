#!/bin/sh
for n in */; do
  cat $n/own.properties >> $n/server.properties
  cat common.properties >> $n/server.properties
done
