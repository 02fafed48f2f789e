#!/bin/sh
bin/kafka-server-start.sh server.properties --override node.id=2
