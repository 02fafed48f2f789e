#!/bin/sh
bin/connect-standalone.sh worker.properties notes.properties
