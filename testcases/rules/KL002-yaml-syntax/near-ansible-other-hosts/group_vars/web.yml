root: {{ home }}/www
