#!/bin/bash
kafka-topics --bootstrap-server broker:29092 --create --topic t0 --replication-factor 1
kafka-topics --bootstrap-server broker:29092 --create --topic t1 --replication-factor 1
kafka-topics --bootstrap-server broker:29092 --create --topic t2 --replication-factor 1
kafka-topics --bootstrap-server broker:29092 --create --topic t3 --replication-factor 1
