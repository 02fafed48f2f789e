docker compose config | docker stack deploy -c - depot
