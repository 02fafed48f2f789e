up:
	docker compose up -d
#	docker compose exec events \
		kafka-topics.sh --bootstrap-server events:9092 --create --topic orders --replication-factor 3
