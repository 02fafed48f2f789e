services:
  bus:
    build: .
    mem_limit: 1g
