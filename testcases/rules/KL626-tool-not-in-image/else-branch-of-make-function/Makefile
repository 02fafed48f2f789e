topics:
	$(if $(SKIP),@true,docker exec kafka kafka-topics.sh --bootstrap-server kafka:9092 --list)
