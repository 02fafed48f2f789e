#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker" \
  -keystore broker.p12 -storetype PKCS12 -storepass "$PASSWORD"
