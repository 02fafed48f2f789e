export ID=3
export LIMIT=3000000
