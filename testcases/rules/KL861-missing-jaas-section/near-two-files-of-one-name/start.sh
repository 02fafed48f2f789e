export KAFKA_OPTS="-Djava.security.auth.login.config=$PWD/broker/jaas.conf"
kafka-server-start.sh server.properties
