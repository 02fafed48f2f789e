BROKER = mq:9092

help:
	@echo "Run /opt/kafka/bin/kafka-acls.sh --bootstrap-server $(BROKER) --add --allow-principal User:depot --producer --topic parcels"
