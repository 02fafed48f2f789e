#!/bin/sh
kafka-server-start.sh -daemon mq1.properties
kafka-server-start.sh -daemon mq2.properties
kafka-server-start.sh -daemon mq3.properties
