#!/bin/sh
kafka-acls.sh --bootstrap-server bus1.example.org:9092 --add --allow-principal User:till --producer --topic orders
