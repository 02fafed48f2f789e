#!/bin/sh
openssl req -x509 -newkey rsa:4096 -nodes -subj /CN=kafka-reports -keyout web.key -out web.crt
