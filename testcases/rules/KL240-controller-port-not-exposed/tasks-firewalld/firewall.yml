- hosts: all
  tasks:
    - ansible.posix.firewalld: {port: 9092/tcp, state: enabled}
    - command: firewall-cmd --add-service=ssh
