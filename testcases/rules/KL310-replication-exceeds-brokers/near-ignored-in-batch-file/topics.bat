@echo off
REM kraftlint: ignore[KL310] more brokers follow
docker compose exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --create --topic orders --replication-factor 3
