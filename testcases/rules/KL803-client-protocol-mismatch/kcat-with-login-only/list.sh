#!/bin/sh
kcat -b localhost:9092 -X sasl.mechanism=PLAIN -X sasl.username=shop -X sasl.password=birch-leaf-7 -L
