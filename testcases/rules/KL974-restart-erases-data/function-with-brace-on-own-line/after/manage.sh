#!/bin/bash

reset()
{
  docker compose down
  docker volume rm shop_data
}

start()
{
  docker compose up -d
}

"$@"
