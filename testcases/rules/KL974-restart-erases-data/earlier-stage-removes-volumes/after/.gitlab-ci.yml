stages: [prepare, deploy]

stop:
  stage: prepare
  tags: [shop]
  script:
    - docker compose down -v

deploy:
  stage: deploy
  tags: [shop]
  script:
    - docker compose up -d
