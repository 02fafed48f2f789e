<#
kafka-topics.sh --bootstrap-server events:9092 --create --topic orders --replication-factor 3
#>
