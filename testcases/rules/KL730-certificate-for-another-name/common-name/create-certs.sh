#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=broker,O=Example" -keystore kafka.p12 -storepass changeit
