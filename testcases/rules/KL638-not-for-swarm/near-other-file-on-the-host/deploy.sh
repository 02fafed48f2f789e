#!/bin/bash
scp stack.yml prod:compose.yml
ssh prod docker stack deploy -c compose.yml shop
