largest: 5000000
