repositories:
  - name: bitnami
    url: https://charts.bitnami.com/bitnami
releases:
  - name: events
    chart: bitnami/kafka
    version: 32.4.0
    values:
      - events.yaml
      - ids.yaml.gotmpl
