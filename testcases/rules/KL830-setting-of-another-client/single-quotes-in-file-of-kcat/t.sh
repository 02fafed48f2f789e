#!/bin/sh
kcat -F client.properties -L
