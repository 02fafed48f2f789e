#!/bin/bash
set -e
ssh -N -L 19092:127.0.0.1:9092 deploy@server.example.com
