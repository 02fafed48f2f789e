services:
  init: {}
