#!/bin/sh
tar xzf kafka_2.13-3.9.1.tgz
systemctl start zookeeper
systemctl start kafka
