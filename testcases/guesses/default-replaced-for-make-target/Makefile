export BROKERS := $(shell cat /etc/brokers)

up: BROKERS ?= localhost:9092
up:
	docker compose up -d
