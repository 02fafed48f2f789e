#!/bin/sh
cat > controller.properties <<EOF
process.roles=controller
node.id=9
listeners=CONTROLLER://:9093
log.dirs=/data/c
controller.quorum.voters=9@c1:9093
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
zookeeper.connect=z1:2181
zookeeper.metadata.migration.enable=true
EOF
cat > server.properties <<EOF
broker.id=1
listeners=PLAINTEXT://b1:9092
log.dirs=/data/b
inter.broker.protocol.version=3.9
controller.quorum.voters=9@c1:9093
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
zookeeper.connect=z1:2181
zookeeper.metadata.migration.enable=true
EOF
