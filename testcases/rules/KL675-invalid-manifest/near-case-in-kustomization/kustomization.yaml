resources:
  - shop.yaml
  - topic.yaml
nameSpace: streams
