up:
	docker compose -f compose.yml up -d

live:
	docker compose -f compose.yml -f compose.prod.yml up -d
