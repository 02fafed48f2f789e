#!/bin/sh
for n in left right; do
  docker run -dt --name "$n" --network host -v "./$n:/conf" -v "data-$n:/var/lib/kafka/data" toolbox
  docker exec -d "$n" kafka-server-start.sh /conf/server.properties
done
