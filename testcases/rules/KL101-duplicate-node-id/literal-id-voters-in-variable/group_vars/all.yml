voters: "{% for host in groups.kafka %}{{ hostvars[host].id }}@{{ host }}:9093{{ '' if loop.last else ',' }}{% endfor %}"
