services:
  shop:
    image: caddy:2
    environment:
      UPSTREAM: bus:8080
