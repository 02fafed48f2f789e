helm install strimzi strimzi/strimzi-kafka-operator --version 1.40.1
