#!/bin/sh
keytool -genkeypair -keyalg RSA -keystore bus.jks -alias bus -dname CN=bus -ext SAN=DNS:bus.example.net
keytool -certreq -keystore bus.jks -alias bus -file bus.csr -ext SAN=DNS:bus.example.net
openssl x509 -req -CA ca.crt -CAkey ca.key -in bus.csr -out bus.crt
keytool -importcert -keystore bus.jks -alias ca -file ca.crt
keytool -importcert -keystore bus.jks -alias bus -file bus.crt
