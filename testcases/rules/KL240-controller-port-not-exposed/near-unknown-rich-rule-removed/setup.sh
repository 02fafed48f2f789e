#!/bin/bash
systemctl enable --now firewalld
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --permanent --add-port=9093/tcp
firewall-cmd --permanent --add-rich-rule='rule port port=9093 protocol=tcp reject'
firewall-cmd --permanent --remove-rich-rule="$1"
firewall-cmd --reload
