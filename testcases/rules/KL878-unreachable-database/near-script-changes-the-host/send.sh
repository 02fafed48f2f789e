#!/bin/sh
sed "s/localhost:5433/$DATABASE/" shop.json > ready.txt
