on: workflow_dispatch
jobs:
  install:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        host: [kafka-1, kafka-2, kafka-3]
    steps:
      - uses: appleboy/ssh-action@v1
        with:
          host: ${{ matrix.host }}
          script: |
            id=$(kafka-storage.sh random-uuid)
            kafka-storage.sh format -t "$id" -c /etc/kafka/server.properties
