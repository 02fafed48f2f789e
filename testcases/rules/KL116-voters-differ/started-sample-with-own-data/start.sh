kafka-server-start.sh config/broker.properties
