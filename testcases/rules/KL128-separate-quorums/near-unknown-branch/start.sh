#!/bin/sh
set -e
cat >/tmp/server.properties <<END
node.id=$ID
process.roles=controller
listeners=CONTROLLER://meta$ID:9093
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers=meta1:9093,meta2:9093,meta3:9093
END
if ! nc -z meta1 9093; then
  /opt/kafka/bin/kafka-storage.sh format -g -t 4L6g3nShT-eMCtK--X86sw -c /tmp/server.properties --standalone
else
  /opt/kafka/bin/kafka-storage.sh format -g -t 4L6g3nShT-eMCtK--X86sw -c /tmp/server.properties --no-initial-controllers
fi
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
