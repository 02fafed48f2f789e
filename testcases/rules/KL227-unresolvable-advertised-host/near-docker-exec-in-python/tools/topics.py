import subprocess
subprocess.run(["docker", "exec", "bus", "/opt/kafka/bin/kafka-topics.sh",
    "--bootstrap-server", "localhost:19092", "--list"])
