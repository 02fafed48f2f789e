name: farm
services:
  mq:
    build: .
    environment: {CLEAN: 'no', BANNER: hello}
    volumes: ['disk:/srv']
volumes:
  disk:
