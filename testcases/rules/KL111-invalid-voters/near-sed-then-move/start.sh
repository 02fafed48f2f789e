#!/bin/sh
sed -e "s/^process.roles=.*/process.roles=$ROLES/" -e "s/^controller.quorum.voters=.*/controller.quorum.voters=$VOTERS/" server.properties > next && mv next server.properties
kafka-server-start.sh server.properties
