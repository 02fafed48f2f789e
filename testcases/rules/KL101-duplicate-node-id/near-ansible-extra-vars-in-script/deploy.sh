#!/bin/sh
for n in 1 2 3; do
    echo "Host $n" && ansible-playbook site.yml -l "kafka$n" -e "id=$n" || echo "It failed"
done
