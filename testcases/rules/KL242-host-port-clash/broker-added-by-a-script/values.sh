#!/bin/sh
export RELEASE=4.1.0
