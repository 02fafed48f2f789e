networks:
  shared: {}
