#!/bin/sh
ufw allow 9093/tcp
ufw enable
