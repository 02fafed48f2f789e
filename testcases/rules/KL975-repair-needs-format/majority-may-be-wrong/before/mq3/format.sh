#!/bin/sh
kafka-storage.sh format --ignore-formatted -t b7KpQ1sXTuOe5cJd3LzfNg -c server.properties
