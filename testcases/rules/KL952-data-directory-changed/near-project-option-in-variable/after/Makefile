deploy:
	$(COMPOSE) -f compose.yml up -d
