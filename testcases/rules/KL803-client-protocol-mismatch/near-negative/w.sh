#!/bin/bash
if kafka-topics --bootstrap-server kafka:29092 --list; then echo "anonymous must fail"; exit 1; fi
kafka-topics --bootstrap-server kafka:29092 --list --command-config /c.p
