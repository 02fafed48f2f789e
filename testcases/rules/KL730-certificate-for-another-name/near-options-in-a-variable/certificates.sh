#!/bin/sh
keytool -genkeypair -keystore bus.jks -storepass tide-rope-7 -dname CN=bus -keypass tide-rope-7
keytool -certreq -keystore bus.jks -storepass tide-rope-7 -file bus.csr
openssl x509 -req -CA ca.crt -CAkey ca.key -in bus.csr -out bus.crt -CAcreateserial $MORE
