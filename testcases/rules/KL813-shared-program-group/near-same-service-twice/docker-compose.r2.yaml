services:
  registry:
    image: example/registry:1
