include .env
export

start:
	docker compose up --detach
