#!/bin/sh
echo "We no longer run ansible-playbook -e id=3"
