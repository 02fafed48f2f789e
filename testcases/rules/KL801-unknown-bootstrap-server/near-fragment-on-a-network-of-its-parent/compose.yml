include: [bus/compose.yml]
networks:
  inner: {}
