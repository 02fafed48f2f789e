#!/bin/sh
mkdir -p /tmp/plugins
