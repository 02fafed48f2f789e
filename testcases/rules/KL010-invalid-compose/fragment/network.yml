services:
  kafka:
    networks: [backbone]
