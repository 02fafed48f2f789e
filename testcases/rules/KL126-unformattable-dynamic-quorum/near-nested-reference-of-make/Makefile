STORE = ids/oak

disks:
	kafka-storage.sh format --cluster-id $(shell head -n 1 $(STORE)) --config oak1.properties
	kafka-storage.sh format --cluster-id $(shell head -n 1 $(STORE)) --config oak2.properties
	kafka-storage.sh format --cluster-id $(shell head -n 1 $(STORE)) --config oak3.properties
