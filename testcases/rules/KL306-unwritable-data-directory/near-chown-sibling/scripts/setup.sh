mkdir -p docker/data; chown 1000 docker/data
