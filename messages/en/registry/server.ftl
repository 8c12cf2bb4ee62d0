summary-schema-registry-start = start a Schema Registry
summary-schema-registry-stop = stop all Schema Registries
launcher-stock-config = [ottla] The lab has a configuration for the registry: schema-registry-start { $path }
launcher-invalid-config = The Schema Registry cannot start with this configuration.
launcher-start-failed = The Schema Registry could not start.

config-no-servers = Set kafkastore.bootstrap.servers to the brokers that store the schemas, such as PLAINTEXT://localhost:9092.
config-other-protocol = No server has the protocol { $protocol }, which is the value of kafkastore.security.protocol.
config-one-listener = Ottla supports one HTTP listener with a port, such as http://0.0.0.0:8081.
config-unknown-level = Use one of { $levels }.

store-open-timeout = Timed out while opening the topic { $topic }. Check kafkastore.bootstrap.servers, and that the brokers are running.
store-open-failed = Could not create or open the topic { $topic }.
store-not-writable = Could not produce a test record to the topic { $topic }.
store-many-partitions = The topic { $topic } has { $partitions } partitions, and the registry needs exactly one. Set kafkastore.topic to another topic.
store-not-compacted = The topic { $topic } has cleanup.policy={ $cleanup_policy }, so retention could delete schemas. Set cleanup.policy=compact on it.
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
server-schema-missing = The request has no schema. Put the schema's text in "schema".
server-schema-too-large = The schema does not fit in one record of the registry's topic.
server-invalid-subject = '{ $subject }' cannot be the name of a subject. It is empty, reserved, or has a control character.
server-version-advice = Use a number from 1 to 2147483647, or "latest".
server-version-not-next = A new version must have the subject's next number. Remove "version" from the request.
server-id-taken = The ID { $id } already belongs to another schema.

server-referenced = Another schema references version { $version } of subject '{ $subject }'. Delete that schema first.
server-subject-soft-deleted = Subject '{ $subject }' is already soft-deleted. To remove it completely, add ?permanent=true.
server-version-soft-deleted = Version { $number } of subject '{ $subject }' is already soft-deleted. To remove it completely, add ?permanent=true.
server-subject-not-soft-deleted = Soft-delete subject '{ $subject }' first: send this request without permanent=true.
server-version-not-soft-deleted = Soft-delete version { $number } of subject '{ $subject }' first: send this request without permanent=true.

server-no-own-level = Subject '{ $subject }' has no compatibility level of its own. Add ?defaultToGlobal=true to get the level that applies.
server-no-own-mode = Subject '{ $subject }' has no mode of its own. Add ?defaultToGlobal=true to get the mode that applies.
server-level-advice = Use one of { $levels }.
server-unknown-mode = The mode must be READWRITE, READONLY, READONLY_OVERRIDE or IMPORT.
server-mode-fixed = The registry runs with mode.mutability=false, so no mode can be changed.
server-read-only = The registry is read-only. To allow changes, set its mode to READWRITE.
server-subject-read-only = Subject '{ $subject }' is read-only. To allow changes, set its mode, or the registry's, to READWRITE.
server-id-needs-import = A request may choose the ID only in IMPORT mode. Remove "id", or change the mode.
server-import-needs-id = In IMPORT mode, a request must have an "id". Add one, or set the mode to READWRITE.
server-import-not-empty = IMPORT mode must start without schemas. Delete the existing ones, or add ?force=true.

server-write-timeout = The write to the registry's topic timed out, and may still take effect. Check the brokers, then repeat the request.
server-schema-not-stored = The registry could not write the schema to its topic.
server-deletion-not-stored = The registry could not write the deletion to its topic.
server-setting-not-stored = The registry could not write the setting to its topic.
server-unknown-policy = compatibilityPolicy must be STRICT or LENIENT.
