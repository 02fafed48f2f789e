#!/bin/sh
kafka-storage.sh format -t rN4mB0oQTk2kq0a7hQx1Yw -c server.properties
