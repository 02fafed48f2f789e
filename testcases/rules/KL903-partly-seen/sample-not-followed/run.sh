#!/bin/sh
tar xf kafka_2.13-4.0.0.tgz --strip-components 1
crudini --set config/server.properties "" node.id 3
bin/kafka-storage.sh format -g -t Vb3kR8sWTnGx1yQe6LmZ0w -c config/server.properties
bin/kafka-server-start.sh config/server.properties
