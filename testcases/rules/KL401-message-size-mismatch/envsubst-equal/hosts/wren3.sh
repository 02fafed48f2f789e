export ID=3
export LIMIT=6000000
