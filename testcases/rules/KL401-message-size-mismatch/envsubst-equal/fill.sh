#!/bin/sh
. "hosts/$1.sh"
envsubst < compose.yml.tmpl > compose.yml
