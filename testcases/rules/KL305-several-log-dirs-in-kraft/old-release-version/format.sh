#!/bin/sh
kafka-storage.sh format -t t0Of7KWmSbGXlscOSQVsOg --release-version 3.6 -c server.properties
