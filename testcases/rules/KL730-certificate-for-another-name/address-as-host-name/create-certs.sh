#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=kafka" -ext SAN=DNS:10.0.0.5 -keystore kafka.p12 -storepass changeit
