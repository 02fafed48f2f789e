#!/bin/bash
CONF=/opt/kafka_2.13-3.9.1/config/kraft/server.properties

sed -i -e "s/^node.id=.*/node.id=3/" \
  -e "s/^controller.quorum.voters=.*/controller.quorum.voters=1@192.168.7.1:9093,2@192.168.7.2:9093,3@192.168.7.3:9093/" \
  -e "s/localhost/192.168.7.3/g" -e "s/factor=1/factor=3/" \
  -e "s,^log.dirs=.*,log.dirs=/var/lib/kafka," "$CONF"
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c "$CONF"
kafka-server-start.sh "$CONF"
