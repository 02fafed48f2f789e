#!/bin/bash
ufw allow 3000
ufw enable
systemctl start grafana-server
