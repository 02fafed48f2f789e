services:
  kafka:
    image: apache/kafka:3.7.1
    environment:
      KAFKA_HEAP_OPTS: -Xmx1g
      CLUSTER_ID: CKJ5rd73T1CIWYt3PyYxmA
