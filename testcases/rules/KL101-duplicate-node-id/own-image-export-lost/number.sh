#!/bin/sh
export KAFKA_NODE_ID=7
