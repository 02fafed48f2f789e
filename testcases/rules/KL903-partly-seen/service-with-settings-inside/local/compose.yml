services:
  log:
    image: shop/kafka:2
    environment: {NUMBER: 1}
