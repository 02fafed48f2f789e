#!/bin/sh
mount -t nfs nas:/x /vol/bus
kafka-server-start.sh server.properties
