- hosts: queue
  roles: [queue]
