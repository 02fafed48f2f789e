#!/bin/sh
kafka-acls.sh --bootstrap-server other.example.org:9092 --add --allow-principal User:till --producer --topic orders
