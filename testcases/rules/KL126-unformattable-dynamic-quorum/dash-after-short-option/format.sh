#!/bin/sh
kafka-storage.sh format -t -kU3OEVBNTcwNTJENDM2Qg -c server.properties
