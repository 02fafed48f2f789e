EXEC = $(COMPOSE) exec bus
up:
	docker compose up -d
list:
	$(EXEC) /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --list
