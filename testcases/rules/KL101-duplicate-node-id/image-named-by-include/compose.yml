services:
  oak1:
    image: oak:1
    hostname: oak1
    environment:
      NODE: 1
  oak2:
    image: oak:1
    hostname: oak2
    environment:
      NODE: 2
  oak3:
    image: oak:1
    hostname: oak3
    environment:
      NODE: 2
