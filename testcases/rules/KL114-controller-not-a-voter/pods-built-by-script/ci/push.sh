docker build --pull -t "$REGISTRY/log:$TAG" -f server/Dockerfile server
