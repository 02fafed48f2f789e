kafka-metadata-quorum.sh --bootstrap-server c1.example.org:9093 describe --status
