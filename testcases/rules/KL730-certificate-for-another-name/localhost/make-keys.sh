#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker" -ext "SAN=DNS:kafka.example.net,IP:10.0.0.5" \
  -keystore broker.p12 -storetype PKCS12 -storepass "$PASSWORD"
