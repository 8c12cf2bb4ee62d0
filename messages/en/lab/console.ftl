# Errors of the console's queries.

console-invalid-query = Invalid query: { $reason }
console-unknown-topic = Topic { $topic } does not exist
console-unknown-group = Group { $group } does not exist
console-unknown-record = The record at offset { $offset } is not available. It was deleted, or its partition is offline.
console-broker-down = Broker { $id } is not running. Start it to see its configuration.
console-no-broker = No broker is running. Start one to see the configuration.
console-unreadable-log = Cannot read { $log }: { $reason }
console-invalid-jq = Invalid jq filter: { $reason }
