#!/bin/sh
tar xf kafka_2.13-4.2.0.tgz -C /opt
