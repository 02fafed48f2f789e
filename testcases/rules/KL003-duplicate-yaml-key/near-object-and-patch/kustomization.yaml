resources:
  - shop.yaml
  - topic.yaml
patches:
  - path: larger.yaml
