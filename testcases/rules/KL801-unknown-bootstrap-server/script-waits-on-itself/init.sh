#!/bin/bash
until kafka-topics --list --bootstrap-server localhost:7092; do sleep 1; done
kafka-topics --create --topic a --partitions 1 --bootstrap-server bus:7092
