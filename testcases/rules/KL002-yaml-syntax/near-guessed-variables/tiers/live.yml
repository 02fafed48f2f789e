threads: 4
