kafka-metadata-quorum.sh --bootstrap-controller c1.example.org:9093 describe --status
