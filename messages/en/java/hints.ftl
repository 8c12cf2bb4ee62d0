# Lines that Ottla adds to a tool's output. Keep the "[ottla]" prefix and the option after it: other code recognises them.

hint-no-zookeeper = Kafka 4 has no ZooKeeper. Use --bootstrap-server localhost:9092 instead.
hint-renamed-bootstrap = This option was removed. Use --bootstrap-server instead.
hint-renamed-include = This option was removed. Use --include instead.
hint-new-consumer = Omit this option. The old consumer was removed, so the new one is always used.
hint-force = Omit this option. The tool no longer prompts for confirmation.
hint-rack-aware = Omit this option. The cluster assigns the replicas.
hint-queue-size = This option was removed. Use --max-memory-bytes instead.
hint-formatter = This tool does not print records. Use kafka-console-consumer.sh instead.
hint-authorizer = Kafka 4 has no ZooKeeper. Use --bootstrap-server localhost:9092, on a cluster that has an authorizer.
hint-use-bootstrap = Use --bootstrap-server localhost:9092 instead.
hint-json-malformed = [ottla] { $path } is not valid JSON at line { $line }, column { $column }: { $reason }
hint-json-empty = [ottla] { $path } is empty. It must contain a JSON object.
hint-json-bom = The file starts with a byte order mark (BOM). Save it as UTF-8 without BOM.
hint-json-utf16 = The file is encoded as UTF-16. Save it as UTF-8 without a byte order mark (BOM).
hint-properties-utf16 = [ottla] { $path } is encoded as UTF-16, so Java finds none of its settings. Save it as UTF-8 without a byte order mark (BOM).
hint-properties-bom = [ottla] { $path } starts with a byte order mark (BOM), so Java ignores its first setting. Save it as UTF-8 without BOM.
hint-properties-utf8 = [ottla] { $path }, line { $line }: Java reads a properties file as ISO 8859-1, which garbles { $letter }. Write it as { $escape }.
