#!/bin/sh
for n in 1 2; do
  ansible-playbook -i hosts.ini site.yml --limit "oak$n" \
    -e "id=$n"
done
