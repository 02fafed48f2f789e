volumes: {data: {}}
