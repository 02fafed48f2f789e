services:
  kafka1:
    build: .
    environment:
      ID: 1
    volumes:
    - data1:/var/lib/kafka/data
  kafka2:
    build: .
    environment:
      ID: 2
    volumes:
    - data2:/var/lib/kafka/data
  kafka3:
    build: .
    environment:
      ID: 3
    volumes:
    - data3:/var/lib/kafka/data
volumes:
  data1: {}
  data2: {}
  data3: {}
