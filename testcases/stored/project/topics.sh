#!/bin/sh
TOKEN=Hn4wRt72LpQz
kafka-topics.sh --bootstrap-server oak1:9092 --create --topic orders --replication-factor 4
kafka-topics.sh --bootstrap-server oak1:9092 --create --topic "inbox-$TOKEN" --replication-factor 4
