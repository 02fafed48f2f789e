name: a
