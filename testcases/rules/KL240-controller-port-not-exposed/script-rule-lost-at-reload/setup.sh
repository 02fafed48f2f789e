#!/bin/bash
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --add-port=9093/tcp
firewall-cmd --reload
