FROM apache/kafka:4.0.0
ARG N=6
COPY <<END /mnt/shared/config/server.properties
process.roles=broker,controller
node.id=$N
controller.quorum.voters=5@localhost:7093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:7092,CONTROLLER://:7093
advertised.listeners=PLAINTEXT://bus:7092
log.dirs=/var/lib/kafka/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
END
