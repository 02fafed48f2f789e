number: 1
quorum_port: 9093
