export ID=2
export LIMIT=6000000
