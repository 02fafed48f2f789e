#!/bin/sh
config=/etc/kafka/server.properties
echo "process.roles=$ROLES" >> $config
sed -i "s/^node.id=.*/node.id=$ID/" "$config"
exec kafka-server-start.sh $config
