docker compose up -d --scale old=1
