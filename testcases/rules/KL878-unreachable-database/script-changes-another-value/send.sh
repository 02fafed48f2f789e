#!/bin/sh
sed s/orders/returns/ shop.json > ready.txt
