services:
  a:
    image: confluentinc/confluent-local:7.8.0
    env_file: /etc/site/a.env
    environment:
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:29093,2@b:29093,3@c:29093
  b:
    image: confluentinc/confluent-local:7.8.0
    env_file: /etc/site/b.env
    environment:
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:29093,2@b:29093,3@c:29093
  c:
    image: confluentinc/confluent-local:7.8.0
    env_file: /etc/site/c.env
    environment:
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:29093,2@b:29093,3@c:29093
