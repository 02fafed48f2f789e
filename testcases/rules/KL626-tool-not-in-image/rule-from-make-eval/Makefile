define TOPIC_RULE
create-$(1):
	docker exec kafka kafka-topics.sh --bootstrap-server kafka:9092 --create --topic $(1)
endef

$(foreach topic,orders payments,$(eval $(call TOPIC_RULE,$(topic))))
