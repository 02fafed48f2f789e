name: farm
services:
  mq:
    build: .
    environment: {CLEAN: never, BANNER: hello}
    volumes: ['disk:/srv']
volumes:
  disk:
