services:
  kafka1:
    build: .
    environment: {NODE_ID: "1"}
  kafka2:
    build: .
    environment: {NODE_ID: "2"}
  kafka3:
    build: .
    environment: {NODE_ID: "3"}
