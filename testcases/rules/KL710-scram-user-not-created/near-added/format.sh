#!/bin/sh
kafka-storage.sh format -t rN4mB0oQTk2kq0a7hQx1Yw -c server.properties --add-scram 'SCRAM-SHA-512=[name=node,password=Plum-93]'
