#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker" -ext "san=dns:*.example.net" \
  -keystore broker.p12 -storetype PKCS12 -storepass "$PASSWORD"
