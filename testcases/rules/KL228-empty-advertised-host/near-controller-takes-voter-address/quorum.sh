#!/bin/sh
kafka-features.sh --bootstrap-controller 192.0.2.7:9093 describe
