#!/bin/bash
k() { "$@" --command-config /c.properties; }
k kafka-topics --bootstrap-server kafka:29092 --list
