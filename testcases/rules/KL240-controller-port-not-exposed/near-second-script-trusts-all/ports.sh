#!/bin/bash
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --reload
