services:
  mq1:
    build: .
  mq2:
    build: .
  mq3:
    build: .
