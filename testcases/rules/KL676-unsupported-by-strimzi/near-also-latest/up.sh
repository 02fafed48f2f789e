#!/bin/sh
kubectl create -f 'https://strimzi.io/install/latest?namespace=log'
