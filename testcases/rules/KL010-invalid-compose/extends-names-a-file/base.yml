services:
  store:
    image: example/store:1
