- hosts: all
  vars:
    settings: {process.roles: broker, controller.quorum.voters: "1@one:9093"}
