if [ "$ENABLE_ACLS" = true ]; then
/opt/kafka/bin/kafka-acls.sh --bootstrap-server kafka:9092 --add --allow-principal User:bob --operation Read --topic t
fi
