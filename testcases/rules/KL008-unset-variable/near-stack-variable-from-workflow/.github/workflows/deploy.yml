on: workflow_dispatch
jobs:
  deploy:
    runs-on: self-hosted
    environment:
      name: production
    env:
      HOURS: ${{ vars.RETENTION_HOURS }}
    steps:
      - uses: actions/checkout@v5
      - name: Deploy
        if: github.ref == 'refs/heads/main'
        run: docker stack deploy -c compose.yml depot
