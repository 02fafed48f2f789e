deploy:
	docker compose -p blue -f compose.yml up -d
