#!/bin/sh
kcat -F client.properties -C -t orders
kcat -F client.properties -L
