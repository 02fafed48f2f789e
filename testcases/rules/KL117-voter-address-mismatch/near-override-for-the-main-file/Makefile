COMPOSE_FILES := -f compose.yml -f compose.debug.yml

up:
	docker compose $(COMPOSE_FILES) up
