docker stack deploy --compose-file compose.yml shop
