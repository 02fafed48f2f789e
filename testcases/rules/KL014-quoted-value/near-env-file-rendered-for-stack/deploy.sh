docker compose config | sed -e '/^name:/d' -e '/published:/s/"//g' | docker stack deploy -c - depot
