services:
  bus:
    build: .
    environment:
      NODE_ID: 2
