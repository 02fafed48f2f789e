server:
  port: 8090
