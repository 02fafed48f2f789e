name: Deploy
on:
  push:
    branches: [main]
jobs:
  stop:
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v5
      - run: docker compose down
  pull:
    needs: stop
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v5
      - run: docker compose pull
  deploy:
    needs: pull
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v5
      - run: docker compose up -d
