summary-schema-registry-start = start a Schema Registry
summary-schema-registry-stop = stop all Schema Registries
launcher-stock-config = [ottla] The lab has a configuration for the registry: schema-registry-start { $path }

config-no-servers = Set kafkastore.bootstrap.servers to the brokers that store the schemas, such as PLAINTEXT://localhost:9092.
config-other-protocol = No server has the protocol { $protocol }, which is the value of kafkastore.security.protocol.
config-one-listener = Ottla supports one HTTP listener with a port, such as http://0.0.0.0:8081.

store-load-timeout = Timed out while reading and writing the topic { $topic }. Check that it has a leader and enough in-sync replicas.
store-few-replicas = The schema topic { $topic } has replication factor { $replication_factor }, not the desired { $desired }. In production, add brokers and increase it.
store-skipped-malformed = Skipped the record at offset { $offset } of { $topic }, because it is not an Avro schema or a setting in the registry's format.
store-skipped-conflict = Skipped the record at offset { $offset } of { $topic }, because its ID or version already belongs to another schema.

server-only-avro = Ottla's Schema Registry supports only Avro, not the schema type { $name }.
server-unsupported-member = Ottla's Schema Registry does not support "{ $name }". Remove it from the request.
server-no-contexts = Ottla's Schema Registry does not support schema contexts, which the subject '{ $subject }' names.
server-too-many-references = A schema may have at most { $limit } references.
server-body-missing = The request must have a JSON object as its body.
server-body-not-text = The request body is not UTF-8 text.
server-body-too-large = The request body exceeds { $limit } bytes.
