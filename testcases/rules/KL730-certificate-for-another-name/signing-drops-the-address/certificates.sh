#!/bin/sh
keytool -genkeypair -keystore bus.jks -dname CN=bus -ext SAN=IP:10.3.0.8
keytool -certreq -keystore bus.jks -file bus.csr
openssl x509 -req -CA ca.crt -CAkey ca.key -in bus.csr -out bus.crt
