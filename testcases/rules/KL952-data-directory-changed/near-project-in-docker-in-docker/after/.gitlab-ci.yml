verify:
  image: docker:28
  services: [docker:28-dind]
  variables:
    DOCKER_HOST: tcp://docker:2375
  script:
    - docker compose -p green up -d
