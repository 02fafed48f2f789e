#!/bin/sh
keytool -genkeypair -alias kafka -keyalg RSA -dname "CN=$HOST" -keystore kafka.p12 -storepass changeit
