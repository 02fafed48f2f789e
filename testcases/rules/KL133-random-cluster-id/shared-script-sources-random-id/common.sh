CLUSTER_ID=$(kafka-storage.sh random-uuid)
