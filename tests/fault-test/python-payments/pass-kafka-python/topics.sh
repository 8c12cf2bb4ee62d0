kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments \
  --partitions 3 --replication-factor 3 --config min.insync.replicas=2
