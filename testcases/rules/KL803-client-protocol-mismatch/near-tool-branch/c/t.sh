if [ "$SECURE" = true ]; then
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list --command-config /c/admin.conf
else
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list
fi
