install:
  script:
    - ssh kafka-1 kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /etc/kafka/server.properties
    - ssh kafka-2 kafka-storage.sh format -t Tq8vB1mXR3a5sYc0WzJduQ -c /etc/kafka/server.properties
    - ssh kafka-3 kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /etc/kafka/server.properties
