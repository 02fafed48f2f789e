#!/bin/bash
ufw allow 22/tcp
ufw allow 9092/tcp
ufw deny 9093/tcp
ufw insert 3 allow from 192.168.7.0/24 to any port 9093 proto tcp
ufw --force enable
