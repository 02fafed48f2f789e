BROKER = mq:9092

acls:
	docker compose exec mq /opt/kafka/bin/kafka-acls.sh --bootstrap-server $(BROKER) --add --allow-principal User:depot --producer --topic parcels

info:
	@echo "The broker is $(BROKER)"
