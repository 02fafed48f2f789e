resources:
  - shop.yaml
  - topic.yaml
 namespace: streams
