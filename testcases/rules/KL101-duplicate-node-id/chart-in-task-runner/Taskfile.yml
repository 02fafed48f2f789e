version: "3"
tasks:
  up:
    cmds:
      - helm install events bitnami/kafka --version 32.4.0 -f events.yaml --set broker.minId=2
