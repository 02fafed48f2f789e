name: depot
services:
  bus1:
    cpus: 2
