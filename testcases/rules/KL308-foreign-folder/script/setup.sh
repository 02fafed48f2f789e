#!/bin/sh
mkfs.ext4 /dev/sdb
mount /dev/sdb /srv/kafka/data
/opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
