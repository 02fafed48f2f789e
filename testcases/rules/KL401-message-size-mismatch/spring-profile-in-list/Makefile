up:
	docker compose -f compose.yml up -d
live:
	docker compose -f compose.yml --env-file live.env up -d
