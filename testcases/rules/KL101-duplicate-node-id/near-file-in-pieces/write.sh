at_home() {
  cat >> "$1" <<EOF
controller.quorum.voters=1@localhost:9093
advertised.listeners=PLAINTEXT://localhost:9092
EOF
}

at_work() {
  cat >> "$1" <<EOF
controller.quorum.voters=1@bus:9093
advertised.listeners=PLAINTEXT://bus:9092
EOF
}

begin() {
  cat > "$1" <<EOF
node.id=1
process.roles=broker,controller
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
offsets.topic.replication.factor=1
log.dirs=/srv/bus
EOF
}

begin "$TARGET"
"at_$PLACE" "$TARGET"
