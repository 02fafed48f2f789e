TOPICS ?= kafka-topics.sh

topics: export TOPICS = /opt/kafka/bin/kafka-topics.sh
topics:
	$(MAKE) _list

_list:
	docker exec kafka $(TOPICS) --bootstrap-server kafka:9092 --list
