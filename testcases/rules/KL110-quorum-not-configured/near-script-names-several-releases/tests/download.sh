#!/bin/sh
tar xf kafka_2.13-3.6.2.tgz
tar xf kafka_2.13-4.1.0.tgz
