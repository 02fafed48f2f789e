#!/bin/bash
/etc/kafka/docker/run &
unset JMX_PORT
sleep 20
/topics.sh
wait
