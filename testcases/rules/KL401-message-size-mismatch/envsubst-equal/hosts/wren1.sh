export ID=1
export LIMIT=6000000
