#!/bin/bash
kafka-topics --create --topic a --partitions 1 --bootstrap-server buss:7092
