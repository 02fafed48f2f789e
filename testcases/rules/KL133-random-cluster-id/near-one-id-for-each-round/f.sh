#!/bin/bash
for run in a b; do
  rm -rf /var/lib/kafka[123]
  ID=$(/opt/kafka/bin/kafka-storage.sh random-uuid)
  /opt/kafka/bin/kafka-storage.sh format -t $ID -c s1.properties
  /opt/kafka/bin/kafka-storage.sh format -t $ID -c s2.properties
  /opt/kafka/bin/kafka-storage.sh format -t $ID -c s3.properties
  ./bench.sh
done
