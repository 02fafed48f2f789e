services:
  web:
    environment:
      MODE: quiet
