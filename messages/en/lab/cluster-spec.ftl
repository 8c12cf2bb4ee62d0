# Why the New cluster form was refused.

spec-too-long = The settings are longer than { $limit } KiB.
spec-more-problems = Further problems: { $count }.
spec-unknown = "{ $key }" is not a broker setting. Write one name=value per line, as in server.properties.
spec-other-version = { $key } is not a setting of Kafka { $version }. Remove it or choose another version.
spec-misspelled = { $key } is not a broker setting. In server.properties it is called { $name }.
spec-topic-setting = { $key } is a topic setting. The broker's default for it is { $name }.
spec-client-setting = { $key } is a client setting, not a broker setting.
spec-managed = { $key } is set by the lab for each broker. Remove it.
spec-rack-name = Racks must be names of up to { $limit } characters, without quotes or "=", such as: a, b, c
spec-too-many-racks = There are more racks ({ $racks }) than brokers ({ $brokers }).
spec-rack-twice = broker.rack would put every broker in the same rack. Remove it, or clear the Racks field.
spec-does-not-start = With these settings the brokers were not ready after { $seconds } seconds. Check the timeouts and intervals.
spec-too-busy = With these settings the cluster is too busy to simulate. Increase the intervals and wait times that are near 0.
spec-node-failed = Node { $id } did not start: { $reason }
