#!/bin/bash
/opt/kafka/bin/kafka-topics.sh --zookeeper zoo:2181 --list
