include .env

start:
	docker compose up --detach
