#!/bin/bash
firewall-cmd --permanent --add-port=9092-9093/tcp
firewall-cmd --reload
