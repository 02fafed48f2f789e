connections:
  shop:
    properties:
      bootstrap.servers: bus:19092
