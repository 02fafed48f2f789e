helm install strimzi strimzi/strimzi-kafka-operator --version 1.1.0
