#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker" -keystore kafka.p12 -storepass changeit
openssl x509 -req -in kafka.csr -extfile names.cnf -out kafka.crt
