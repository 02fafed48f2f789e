#!/bin/sh
for key in node.id process.roles; do
  grep "$key" */server.properties >> report.txt
done
