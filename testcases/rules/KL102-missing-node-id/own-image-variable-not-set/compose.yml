services:
  queue:
    build: .
