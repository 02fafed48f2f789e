quorum_port: 9093
