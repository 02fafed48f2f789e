#!/bin/sh
kcat -F client.properties -C -t orders
