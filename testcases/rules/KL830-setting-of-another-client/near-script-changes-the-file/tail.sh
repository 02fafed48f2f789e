#!/bin/sh
sed -i '/truststore/d' client.properties
kcat -F client.properties -C -t orders
