STAGE ?= live

disks:
	kafka-storage.sh format --cluster-id q7Tn2VxPRk6bY0wLc4HsDg --config oak1.properties
	kafka-storage.sh format --cluster-id q7Tn2VxPRk6bY0wLc4HsDg --config oak2.properties
ifeq ($(STAGE),drill)
	kafka-storage.sh format --cluster-id q7Tn2VxPRk6bY0wLc4HsDg --config oak3.properties
else
	kafka-storage.sh format --cluster-id Mx4tG0nVQ7e2rWb9ZyHcuA --config oak3.properties
endif
