for h in h1 h2 h3; do ssh $h "chown -R 1000 kafka/data"; done
