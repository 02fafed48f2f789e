#!/bin/sh
./manage.sh start
