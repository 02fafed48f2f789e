#!/bin/bash
ufw deny 9093
ufw enable
ufw prepend allow from 192.168.7.0/24 to any port 9093 proto tcp
ufw allow 9092
