#!/bin/sh
# bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
