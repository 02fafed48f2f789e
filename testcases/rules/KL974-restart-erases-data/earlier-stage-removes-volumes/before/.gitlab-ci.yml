stages: [prepare, deploy]

stop:
  stage: prepare
  tags: [shop]
  script:
    - docker compose down

deploy:
  stage: deploy
  tags: [shop]
  script:
    - docker compose up -d
