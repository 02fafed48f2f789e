UUID := q7Tn2VxPRk6bY0wLc4HsDg
third: UUID := Mx4tG0nVQ7e2rWb9ZyHcuA

first:
	kafka-storage.sh format --cluster-id $(UUID) --config oak1.properties
second: first
	kafka-storage.sh format --cluster-id $(UUID) --config oak2.properties
third: second
	kafka-storage.sh format --cluster-id $(UUID) --config oak3.properties
