#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=kafka-1.example.com" -ext SAN=IP:10.0.0.9 -keystore kafka.p12 -storepass changeit
