resource:
  - shop.yaml
  - topic.yaml
