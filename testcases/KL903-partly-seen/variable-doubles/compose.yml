services:
  bus:
    build: .
