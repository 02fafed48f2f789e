"""Random clusters with slips, and what becomes of them on real Kafka."""
