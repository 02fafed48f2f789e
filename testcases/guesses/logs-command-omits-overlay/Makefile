up:
	docker compose -f compose.yml -f compose.dev.yml up -d

logs:
	docker compose -f compose.yml -f store/compose.store.yml logs -f
