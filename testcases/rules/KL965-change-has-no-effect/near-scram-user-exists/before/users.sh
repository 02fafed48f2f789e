#!/bin/sh
kafka-configs.sh --bootstrap-server k1:9092 --command-config /etc/kafka/admin.conf --alter --entity-type users --entity-name replica --add-config 'SCRAM-SHA-512=[password=Zr5nKd7Hb]'
