include .env
export
override QUORUM := $(subst ",,$(QUORUM))

start:
	docker compose up --detach
