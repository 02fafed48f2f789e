resources:
  - shop.yaml
  - topic.yaml
  - views.yaml
