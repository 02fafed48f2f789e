#!/bin/sh
for file in "$@"; do envsubst < "$file" > "/etc/kafka/$file"; done
