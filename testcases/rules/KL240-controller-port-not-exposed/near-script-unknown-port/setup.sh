#!/bin/bash
ufw allow 9092
ufw allow "$1"
ufw enable
