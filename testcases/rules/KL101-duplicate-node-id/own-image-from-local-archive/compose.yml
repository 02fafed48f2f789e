services:
  mq1:
    image: shop/mq
    environment:
      NODE: 1
  mq2:
    image: shop/mq
    environment:
      NODE: 2
  mq3:
    image: shop/mq
    environment:
      NODE: 2
