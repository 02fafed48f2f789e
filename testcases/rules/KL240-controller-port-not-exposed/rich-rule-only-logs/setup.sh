#!/bin/bash
systemctl enable --now firewalld
firewall-cmd --permanent --add-port=9092/tcp
firewall-cmd --permanent --add-rich-rule='rule port port=9093 protocol=tcp log prefix=kraft level=info'
firewall-cmd --reload
