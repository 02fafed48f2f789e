on: push
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - run: |
          export A=1
          export B=2
          cat > node.properties <<'EOF'
          process.roles=broker,controller
          node.id=1
          controller.quorum.voters=1@localhost:9093
          listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
          controller.listener.names=CONTROLLER
          offsets.topic.replication.factor=1
          EOF
