# The Schema Registry and Avro.

goal-holds-registry-running = The Schema Registry is running.
goal-holds-avro-produced = Topic { $topic } has that Avro record.
goal-holds-schema-has = The latest schema of { $topic } has the field { $field }.
goal-holds-schema-rejected = The registry has rejected a schema because of the field { $field }.
goal-holds-subject-enforced = The registry checks the schemas of { $topic }.
goal-holds-avro-charged = Every Avro order in { $topic } has been charged.
goal-holds-consumer-failed = A consumer of { $topic } has failed with "{ $error }".

goal-no-registry = No Schema Registry is running. Start one with schema-registry-start -daemon config/schema-registry.properties.
goal-registry-not-ready = The Schema Registry has not finished starting.
goal-no-subject = The registry has no schema for the values of { $topic }.
goal-no-avro-record = Topic { $topic } has no Avro record that the registry can decode.
goal-no-avro-id = Topic { $topic } has no Avro record with the id { $id }.
goal-avro-lacks = The last Avro record of { $topic } has no field { $field }.
goal-avro-differs = The Avro record at offset { $offset } of { $topic } has { $field }={ $found }, and needs { $wanted }.
goal-avro-has = The last Avro record of { $topic } has the field { $field }.
goal-last-record-unframed = { $problem } The topic's last record was not written by an Avro serializer.
goal-version-lacks = The latest version, { $version }, has no field { $field }.
goal-field-has-default = In version { $version }, the field { $field } has a default.
goal-field-lacks-default = In version { $version }, the field { $field } has no default.
goal-schema-accepted = The registry has accepted a schema with the field { $field }, as version { $version } of { $subject }.
goal-schema-not-rejected = The registry has not rejected a schema for { $subject } because of a field named { $field }.
goal-compatibility-off = The compatibility level of { $subject } is NONE, so the registry checks nothing.
goal-schema-not-a-version = The record at offset { $offset } of { $topic } has a schema that was deleted from { $subject } or never was in it, so the registry does not check new schemas against it.
goal-order-not-charged = Order { $id }, at offset { $offset } of { $topic }, has not been charged.
goal-consumer-not-failed = A consumer of { $topic } is running, and has not failed on a record.
goal-no-failed-consumer = No consumer of { $topic } is running, and none has failed with "{ $error }".
