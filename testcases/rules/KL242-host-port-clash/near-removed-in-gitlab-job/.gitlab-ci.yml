test:
  script:
    - docker run -d --name old -p 9092:9092 apache/kafka:3.9.1
    - docker rm -f old
    - docker run -d --name new -p 9092:9092 apache/kafka:4.1.0
