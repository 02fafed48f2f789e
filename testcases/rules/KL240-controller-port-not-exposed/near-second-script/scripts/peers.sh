#!/bin/bash
ufw allow from 192.168.7.0/24
