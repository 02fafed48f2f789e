#!/bin/sh
kcat -C -b localhost:9092 -t orders
