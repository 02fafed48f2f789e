services:
  mq1:
    build: .
    environment:
      NODE: 1
  mq2:
    build: .
    environment:
      NODE: 2
  mq3:
    build: .
    environment:
      NODE: 2
