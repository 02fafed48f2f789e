docker stack up -c - depot < compose.yml
