UUID := q7Tn2VxPRk6bY0wLc4HsDg

define HELP
Example: UUID=abc
endef

first:
	kafka-storage.sh format --cluster-id $(UUID) --config oak1.properties
second:
	kafka-storage.sh format --cluster-id $(UUID) --config oak2.properties
third:
	kafka-storage.sh format --cluster-id Mx4tG0nVQ7e2rWb9ZyHcuA --config oak3.properties
