#!/bin/bash
ufw allow 9092/tcp
