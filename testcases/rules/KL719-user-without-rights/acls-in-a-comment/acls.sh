#!/bin/sh
# kafka-acls.sh --add --allow-principal User:shop --topic orders
