#!/bin/sh
for file in topics/*.properties; do
  kafka-configs.sh --bootstrap-server wren:9092 --alter --entity-type topics --entity-name "$(basename "$file" .properties)" --add-config-file "$file"
done
