#!/bin/sh
for n in 1 2 3; do
cat > node-${n}.properties <<EOF
node.id=${n}
process.roles=broker,controller
controller.quorum.voters=1@localhost:9191,2@localhost:9192,3@localhost:9193
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://localhost:909${n},CONTROLLER://localhost:919${n}
log.dirs=/srv/k${n}
offsets.topic.replication.factor=3
EOF
done
