kafka:
  orders:
    server: "localhost:9092"
