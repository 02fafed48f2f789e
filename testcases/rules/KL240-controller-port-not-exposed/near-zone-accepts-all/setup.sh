#!/bin/bash
systemctl enable --now firewalld
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --permanent --set-target=ACCEPT
firewall-cmd --reload
