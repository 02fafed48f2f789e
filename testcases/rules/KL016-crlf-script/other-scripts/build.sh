#!/bin/sh
make
