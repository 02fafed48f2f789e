#!/bin/sh
# kafka
keytool -genkeypair -keystore bus.jks -alias kafka -keyalg RSA -dname "CN=b.example.org"
