docker compose --profile big up -d
