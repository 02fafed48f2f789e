#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker" \
  -keystore broker.p12 -storetype PKCS12 -storepass "$PASSWORD"
keytool -certreq -alias kafka -keystore broker.p12 -file broker.csr
openssl x509 -req -in broker.csr -extfile names.cnf -out broker.crt
