kubectl create configmap app-config --from-literal=KAFKA_BOOTSTRAP_SERVERS=bus:9092
