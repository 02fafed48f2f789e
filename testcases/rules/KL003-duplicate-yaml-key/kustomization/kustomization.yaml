resources: [topic.yaml]
resources: [shop.yaml]
