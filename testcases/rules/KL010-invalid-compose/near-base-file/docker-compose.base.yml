volumes: {data: {}}
networks: {lan: {}}
