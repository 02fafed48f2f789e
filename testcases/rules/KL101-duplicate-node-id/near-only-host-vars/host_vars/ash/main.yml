number: 3
