#!/bin/sh
until kcat -b kafka:9092 -L; do sleep 1; done
