#!/bin/sh
./manage.sh reset
./manage.sh start
