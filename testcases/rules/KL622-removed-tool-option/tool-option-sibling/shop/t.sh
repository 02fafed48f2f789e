#!/bin/sh
kafka-topics.sh --zookeeper zk:2181 --create --topic t
