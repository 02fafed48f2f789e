#!/bin/bash
systemctl enable --now firewalld
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --permanent --set-target=DROP
if [ "$1" = private ]; then
  firewall-cmd --permanent --set-target=ACCEPT
fi
firewall-cmd --reload
