#!/bin/bash
systemctl enable --now firewalld
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --permanent --add-rich-rule='rule port port=9093 protocol=tcp reject'
firewall-cmd --permanent --add-rich-rule='rule priority=-10 family=ipv4 source address=192.168.7.0/24 port port=9093 protocol=tcp accept'
firewall-cmd --reload
