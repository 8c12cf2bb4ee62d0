# Errors in a lab's configuration, in share links and journals, and in servers that the learner starts.

error-size = a lab must have 1 to 9 brokers and 1 to 5 controllers, not { $brokers } and { $controllers }
error-port = the first broker's port must be from 1024 to 65000, not { $port }
error-external-address = { $address } is not of the form HOST:PORT
error-external-host = the external listener needs a host name or IPv4 address that clients can connect to, not "{ $host }"
error-external-range = the external listener's first port must be from 1024 to 65000, not { $port }
error-external-port = the external listener cannot use port { $port }, which belongs to a node of the cluster
error-external-advertised = advertised.listeners cannot be combined with an external listener, which sets it
error-broker-ids = there must be one unique ID from 100 to 999 for each broker
error-service = unknown service "{ $service }"; the services are: { $known }
error-link-too-long = the run is too long to share as a link
error-link-stored-disks = the run started from saved disk contents, which do not fit in a link
error-link-newer = this link was created by a newer version of Ottla
error-link-damaged = the link is damaged: { $reason }
error-link-prefix = it does not start with a format number
error-link-changed = characters are missing or were changed
error-link-not-text = its content is not valid text
error-link-no-run = it does not contain a run
error-disks-too-large = the run started from saved disk contents that were too large to include in the journal
error-zookeeper-security = [ottla] { $name }: TLS, SASL and ACLs for ZooKeeper are not supported. Remove this setting; see docs/compatibility.md.
error-one-log-dir = Ottla supports only one log directory per server. Set log.dirs to a single directory
error-static-quorum = Ottla does not support adding controllers later. Format the directory with --standalone, or set controller.quorum.voters in every server's configuration
error-broker-id-required = Ottla does not support generated broker IDs. Set broker.id
