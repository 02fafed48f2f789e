number: 1
