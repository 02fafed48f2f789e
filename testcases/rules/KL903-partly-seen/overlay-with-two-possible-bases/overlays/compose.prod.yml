services:
  log3:
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
