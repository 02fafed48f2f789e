apiVersion: skaffold/v4beta11
kind: Config
build:
  artifacts:
    - {image: shop/log, context: server}
