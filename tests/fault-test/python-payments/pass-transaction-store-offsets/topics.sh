# Correct: checkout writes the file in one transaction, keyed by customer. Billing stores an offset only after
# its keyed charge.
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments \
  --partitions 4 --replication-factor 3 --config min.insync.replicas=2
