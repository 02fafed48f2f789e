#!/bin/sh
mount -t nfs 10.0.0.4:/kafka /srv/kafka
/opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
