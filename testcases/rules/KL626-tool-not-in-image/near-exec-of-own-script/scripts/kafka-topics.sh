#!/bin/bash
exec kafka-topics "$@"
