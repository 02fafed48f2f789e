rule = $(1): compose.yml

$(call rule,topics)
	docker exec kafka kafka-topics.sh --bootstrap-server kafka:9092 --list
