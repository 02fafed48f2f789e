#!/bin/sh
cp -r . /tmp/bus
sed -i "s/_node_id_/$1/g" /tmp/bus/compose.yml
