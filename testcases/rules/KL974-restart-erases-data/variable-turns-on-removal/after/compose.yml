name: farm
services:
  mq:
    build: .
    environment: {CLEAN: 'yes', BANNER: hello}
    volumes: ['disk:/srv']
volumes:
  disk:
