kubectl expose deployment grafana --port 3000
