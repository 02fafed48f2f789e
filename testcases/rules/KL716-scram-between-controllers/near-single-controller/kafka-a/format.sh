#!/bin/sh
kafka-storage.sh format -t rN4mB0oQTk2kq0a7hQx1Yw --add-scram 'SCRAM-SHA-512=[name=node,password=one]' -c server.properties
