#!/bin/sh
kafka-storage.sh format --ignore-formatted -t Mx4tG0nVQ7e2rWb9ZyHcuA -c server.properties --no-initial-controllers
