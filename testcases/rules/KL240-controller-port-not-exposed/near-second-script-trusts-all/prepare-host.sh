#!/bin/bash
firewall-cmd --set-default-zone=trusted
