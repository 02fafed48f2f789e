#!/bin/bash
sed "s/<cluster id>/$1/" setup.sh | bash
