services:
  queue:
    build: .
    environment:
      ID: 1
