#!/bin/sh
rm -rf "$HOME/shop/data"
kafka-storage.sh format -t "$(kafka-storage.sh random-uuid)" -c server.properties
